/** Starts RabbitMQ so that it reads no configuration of the machine, and does next to nothing while it is idle. */
import { realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { DAY } from '../../../conformance/harness/effects-file/lengths.ts';
import { installedPath } from '../../../conformance/harness/stores/server-workspace.ts';
import type { Login } from './amqp-wire.ts';
import type { BrokerSetting } from './broker.ts';
import { awaitStart, type BrokerWorkspace } from './workspace.ts';

const NODE = 'rabbit@localhost';
const READY = 'The broker is ready.';
/** The interval of a timer that nobody needs. Erlang takes none that is much longer. */
const RARELY_MS = 40 * DAY;

/** Distributions put a wrapper here, which changes to the user `rabbitmq` and its folders. */
const WRAPPER_FOLDERS = ['/usr/sbin', '/sbin'];
const PACKAGE_FOLDER = '/usr/lib/rabbitmq/bin';

const MACHINE_FLAGS = [
  /** One thread of each kind, and none of them spins before it sleeps. */
  '+S 1:1 +SDcpu 1:1 +SDio 1 +A 1 +sbwt none +sbwtdcpu none +sbwtdio none',
  /** Small tables of processes and ports. */
  '+P 65536 +Q 8192',
  /** A node that has its name from the start does not launch an epmd as a daemon. */
  `-sname ${NODE} -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}`,
].join(' ');

/** These watch the machine by timers, and some start programs to do so. A version that lacks one loses nothing. */
const MONITORS = ['rabbit_disk_monitor_sup', 'rabbit_epmd_monitor_sup', 'background_gc_sup'];

/**
 * Erlang evaluates this once the broker has booted. The intervals of its module `timer` only check the broker's own health. After a
 * jump they would make up for every tick, which takes a second for each day. Erlang 25 has them in a table, and later versions
 * have a process for each.
 */
const AFTER_BOOT = `
  [catch supervisor:terminate_child(rabbit_sup, Monitor) || Monitor <- [${MONITORS.join(', ')}]],
  TimerTables = [Table || Table <- ets:all(), ets:info(Table, owner) =:= whereis(timer_server)],
  [catch [timer:cancel({interval, element(1, Timer)}) || Timer <- ets:tab2list(Table)] || Table <- TimerTables],
  [exit(Process, kill) || Process <- processes(), {_, {timer, interval_loop, _}} <- [process_info(Process, current_function)]],
  io:format("~n${READY}~n").`;

/** The tag `impersonator` lets a message name any user as its sender, since the program does not know its real login. */
const configuration = (port: number, { username, password }: Login): string => `[
  {rabbit, [
    {tcp_listeners, [{"127.0.0.1", ${port}}]},
    {num_tcp_acceptors, 1},
    {default_user, <<"${username}">>},
    {default_pass, <<"${password}">>},
    {default_user_tags, [administrator, impersonator]},
    {heartbeat, 0},
    {handshake_timeout, ${RARELY_MS}},
    {consumer_timeout, ${RARELY_MS}},
    {channel_operation_timeout, ${RARELY_MS}},
    {channel_tick_interval, ${RARELY_MS}},
    {collect_statistics, none},
    {collect_statistics_interval, ${RARELY_MS}},
    {core_metrics_gc_interval, ${RARELY_MS}},
    {vm_memory_calculation_strategy, allocated},
    {disk_free_limit, 0},
    {log, [{console, [{enabled, true}, {level, error}]}, {file, [{file, false}]}]}
  ]},
  {aten, [{heartbeat_interval, ${RARELY_MS}}, {poll_interval, ${RARELY_MS}}]}
].
`;

/** Erlang then resolves names by itself, and neither starts a helper nor asks a name server. */
const RESOLVER = '{lookup, [file]}.\n{host, {127,0,0,1}, ["localhost"]}.\n';

export async function launchRabbitMq(
  workspace: BrokerWorkspace,
  port: number,
  login: Login,
  setting: BrokerSetting,
): Promise<void> {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const withoutWrappers = folders.filter((folder) => !WRAPPER_FOLDERS.includes(folder.replace(/\/+$/, '')));
  const script = installedPath('rabbitmq-server', [...withoutWrappers, PACKAGE_FOLDER]);
  const erlang = installedPath('erl', [dirname(script), ...folders]);
  const epmd = installedPath('epmd', [dirname(erlang), dirname(realpathSync(erlang))]);
  const absentFile = join(workspace.folder, 'absent');
  const server = workspace.start(script, ['-noinput', '-eval', AFTER_BOOT], {
    ...setting.clock,
    LANG: 'C.UTF-8',
    ERL_EPMD_PORT: String(await launchEpmd(workspace, epmd, setting)),
    ERL_INETRC: workspace.write('inetrc', RESOLVER),
    ERL_CRASH_DUMP_SECONDS: '0',
    /** With this, the script becomes the server, and leaves no shell behind. */
    RABBITMQ_ALLOW_INPUT: 'true',
    RABBITMQ_NODENAME: NODE,
    RABBITMQ_SERVER_ERL_ARGS: MACHINE_FLAGS,
    RABBITMQ_CONF_ENV_FILE: absentFile,
    RABBITMQ_CONFIG_FILE: absentFile,
    RABBITMQ_CONFIG_FILES: absentFile,
    RABBITMQ_ADVANCED_CONFIG_FILE: workspace.write('advanced.config', configuration(port, login)),
    RABBITMQ_ENABLED_PLUGINS_FILE: workspace.write('plugins', '[].\n'),
    RABBITMQ_MNESIA_BASE: join(workspace.folder, 'data'),
    RABBITMQ_LOG_BASE: workspace.folder,
  });
  await awaitStart('RabbitMQ', server, async () => server.output.stdout.includes(`\n${READY}\n`));
}

/** RabbitMQ does not boot without Erlang's directory of nodes. This one is its own, and needs no clock. Returns its port. */
async function launchEpmd(workspace: BrokerWorkspace, path: string, { network }: BrokerSetting): Promise<number> {
  const port = await workspace.freePort();
  const epmd = workspace.start(path, ['-port', String(port), '-address', '127.0.0.1']);
  const isListening = async () => {
    const socket = await network.connect(port).catch(() => undefined);
    socket?.destroy();
    return socket !== undefined;
  };
  await awaitStart("RabbitMQ's epmd", epmd, isListening);
  return port;
}
