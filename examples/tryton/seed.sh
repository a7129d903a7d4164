# Makes Tryton's tables in the database `shop`, for its module `stock`, and fills them.
set -e
echo example-password >"$HOME/password"
TRYTONPASSFILE="$HOME/password" trytond-admin --database shop --email '' --update stock --activate-dependencies
/usr/bin/python3 seed.py
