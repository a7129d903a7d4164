packages:
  - packages/*
# A package gets only what it declares.
hoist: false
