const { bootstrap } = require('@vendure/core');
const { config } = require('./config.js');

bootstrap(config);
