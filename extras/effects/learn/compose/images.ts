/**
 * Guesses from the name of an image what kind of service a container is: `bitnami/postgresql:16` gives `postgres`. The result decides whether the harness
 * starts the server itself (an `InstalledKind`), runs the container's command, or leaves the container out.
 */
import type { InstalledKind } from '../../../../conformance/harness/effects-file/system-schema.ts';

/**
 * - `proxy`: a gateway other than nginx.
 * - `runtime`: a language or a bare system, whose `command` is the whole command.
 * - `server`: a store or a broker that the harness cannot start.
 * - `tool`: a user interface or a monitor, which takes no part in a transaction.
 */
export type ImageSort = InstalledKind | 'nginx' | 'proxy' | 'runtime' | 'server' | 'tool' | 'unknown';

/** The first pattern that fits counts, so `postgres-exporter` is a tool. */
const SORTS: readonly (readonly [ImageSort, RegExp])[] = [
  ['tool', /(?:^|[-_])(?:ui|exporter|commander|insight|dashboard)$|^(?:pgadmin4?|pgweb|adminer|phpmyadmin|kafdrop)$/],
  ['tool', /^(?:mongo-express|redisinsight|akhq|grafana|prometheus|kibana|loki|promtail|tempo|zipkin|jaeger|seq)$/],
  ['tool', /^(?:all-in-one|cadvisor|portainer.*|watchtower|dozzle|opentelemetry-collector.*|.*control-center)$/],
  ['postgres', /^(?:postgres|postgresql|postgis|pgvector|timescaledb(?:-ha)?)$/],
  ['mysql', /^(?:mysql|mysql-server|mariadb|percona|percona-server)$/],
  ['redis', /^(?:redis|valkey|redis-stack|redis-stack-server|redismod)$/],
  ['rabbitmq', /^rabbitmq$/],
  ['nats', /^nats$/],
  ['nginx', /^(?:nginx|nginx-unprivileged)$/],
  ['proxy', /^(?:traefik|haproxy|envoy|caddy|kong|httpd|openresty|krakend|apisix|nginx-proxy)$/],
  ['runtime', /^(?:node|python|ruby|php|golang|rust|openjdk|eclipse-temurin|amazoncorretto|maven|gradle|bun|deno)$/],
  ['runtime', /^(?:elixir|sdk|aspnet|alpine|debian|ubuntu|busybox)$/],
  ['server', /kafka|zookeeper|redpanda|mongo|cassandra|elasticsearch|opensearch|memcached|minio|etcd|consul|mssql/],
  ['server', /activemq|pulsar|localstack|cockroach|clickhouse|nats-streaming|redis-sentinel|redis-cluster/],
];

export function imageSortOf(image: string): ImageSort {
  const [withoutDigest = ''] = image.toLowerCase().split('@');
  const [name = ''] = lastPartOf(withoutDigest).split(':');
  return SORTS.find(([, pattern]) => pattern.test(name))?.[0] ?? 'unknown';
}

/** Returns the name without a registry and an owner. */
const lastPartOf = (image: string): string => image.slice(image.lastIndexOf('/') + 1);
