import { DataTypes, Sequelize } from 'sequelize';

export function connect(url) {
  const sequelize = new Sequelize(url, { logging: false, pool: { max: 10 }, define: { underscored: true } });
  const cents = () => ({ type: DataTypes.INTEGER, allowNull: false, defaultValue: 0 });
  const Account = sequelize.define('account', { name: { type: DataTypes.TEXT, primaryKey: true }, balance: cents(), held: cents(), spent: cents() });
  const Hold = sequelize.define(
    'hold',
    { key: { type: DataTypes.TEXT, allowNull: false }, account: DataTypes.TEXT, amount: cents(), state: DataTypes.TEXT },
    { paranoid: true, indexes: [{ unique: true, fields: ['key'], where: { deleted_at: null } }] },
  );
  const Entry = sequelize.define('entry', { key: DataTypes.TEXT, kind: DataTypes.TEXT, amount: cents() });
  const OpenRequest = sequelize.define('open_request', { name: { type: DataTypes.TEXT, primaryKey: true } });
  return { sequelize, Account, Hold, Entry, OpenRequest };
}
