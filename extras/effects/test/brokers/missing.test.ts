/** A server that is not installed is named with the line that installs it. */
import { expect, test } from 'vitest';
import { installedPath } from '../../../../conformance/harness/stores/server-workspace.ts';

test.each([
  ['initdb', 'PostgreSQL', 'postgresql'],
  ['mariadb-install-db', 'MariaDB', 'mariadb-server'],
  ['redis-server', 'Redis', 'redis-server'],
  ['rabbitmq-server', 'RabbitMQ', 'rabbitmq-server'],
  ['nats-server', 'NATS', 'nats-server'],
])('without %s', (program, name, debianPackage) => {
  expect(() => installedPath(program, [])).toThrow(
    `${name} is not installed (${program} was not found): run "apt-get install ${debianPackage}"`,
  );
});
