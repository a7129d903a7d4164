"""Gives a new database a company, one lamp in storage and an open stock period. It uses Tryton's own client library."""
from datetime import date

from proteus import Model, config

client = config.set_trytond('shop')


def create(model, **values):
    record = Model.get(model)(**values)
    record.save()
    return record


euro = create('currency.currency', name='Euro', code='EUR', symbol='€')
company = create('company.company', party=create('party.party', name='Shop'), currency=euro)
User = Model.get('res.user')
admin = User(client.user)
admin.companies.append(company)
admin.company = Model.get('company.company')(company.id)
admin.save()
client._context = User.get_preferences(True, {})

unit, = Model.get('product.uom').find([('name', '=', 'Unit')])
lamp, = create('product.template', name='Lamp', type='goods', default_uom=unit).products
found, = Model.get('stock.location').find([('type', '=', 'lost_found')])
storage, = Model.get('stock.location').find([('code', '=', 'STO')])
where = {'from_location': found, 'to_location': storage}
create('stock.move', product=lamp, quantity=1, effective_date=date(2020, 1, 1), **where).click('do')
create('stock.period', date=date(2020, 12, 31))
