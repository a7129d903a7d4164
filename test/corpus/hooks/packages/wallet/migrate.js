import { connect } from './models.js';

const { sequelize } = connect(process.env.DATABASE_URL);
await sequelize.sync();
await sequelize.close();
