/*
 * The fence's rules for servers. While the fence is raised, a connection to a server outside the test gets an error, since no response can be made up, and a
 * datagram to one is dropped. Each on_… function returns GO_ON to let the kernel carry the call out, or else the result that the program gets.
 * conformance/harness/fence/own-servers.ts has the same rules for Node, so change both together.
 */
#include "fence.h"
#include <arpa/inet.h>
#include <sys/un.h>
#include <sys/xattr.h>

typedef union {
  struct sockaddr any;
  struct sockaddr_in ip4;
  struct sockaddr_in6 ip6;
  struct sockaddr_un local;
  /* The bytes after the address are zero, so that a path has an end. */
  char bytes[sizeof(struct sockaddr_storage)];
} Peer;

typedef struct {
  /* Such as "the server at 127.0.0.1:5432". */
  char name[256];
  enum listener listener;
} Server;

/* The sockets that were connected to no server of the test, and were allowed to. */
static struct connection { ino_t socket; bool is_datagram; Server server; } *connections;
static size_t connection_count;

static bool read_peer(const Call *call, uint64_t address, size_t size, Peer *peer) {
  *peer = (Peer){.bytes = ""};
  return read_memory(call, address, peer, size < sizeof peer->local ? size : sizeof peer->local);
}

static bool is_udp(const Call *call, int descriptor) {
  char link[64], protocol[32] = "";
  snprintf(link, sizeof link, "/proc/%u/fd/%d", call->pid, descriptor);
  return getxattr(link, "system.sockprotoname", protocol, sizeof protocol - 1) > 0 && !strncmp(protocol, "UDP", 3);
}

/* An abstract name begins with a zero byte, for which /proc/net/unix shows an @. */
static Path path_of(const Call *call, const Peer *peer) {
  const char *name = peer->local.sun_path;
  Path path;
  if (!name[0]) snprintf(path.text, sizeof path.text, "@%s", name + 1);
  else snprintf(path.text, sizeof path.text, "/proc/%u/%s/%s", call->pid, name[0] == '/' ? "root" : "cwd", name);
  return name[0] ? resolved(path, true) : path;
}

static Server server_at_path(const Call *call, const Peer *peer) {
  Path path = path_of(call, peer);
  bool is_given = has_entry_above("own", path.text) || has_entry_above("server", path.text);
  Server server = {.listener = is_given ? OF_TEST : listener_at_path(call, path.text)};
  snprintf(server.name, sizeof server.name, "the server at %.200s", path.text);
  return server;
}

/* Only an address of this machine can be bound to. */
static bool is_of_this_machine(Peer peer) {
  int probe = socket(peer.any.sa_family, SOCK_DGRAM, 0);
  peer.ip4.sin_port = 0;
  bool is_bound = bind(probe, &peer.any, sizeof peer) == 0;
  close(probe);
  return is_bound;
}

static Server server_at_port(const Call *call, const Peer *peer, bool is_datagram) {
  const int family = peer->any.sa_family, port = ntohs(peer->ip4.sin_port);
  char written[INET6_ADDRSTRLEN], at_any_host[32], at_host[64];
  inet_ntop(family, family == AF_INET ? (const void *)&peer->ip4.sin_addr : &peer->ip6.sin6_addr, written, sizeof written);
  const char *host = strchr(written, '.') && strrchr(written, ':') ? strrchr(written, ':') + 1 : written;
  Server server = {.listener = OF_TEST};
  snprintf(server.name, sizeof server.name, strchr(host, ':') ? "the server at [%s]:%d" : "the server at %s:%d", host, port);
  bool is_local = !strncmp(host, "127.", 4) || is_of_this_machine(*peer);
  snprintf(at_any_host, sizeof at_any_host, "* %d", port);
  snprintf(at_host, sizeof at_host, "%s %d", is_local ? "localhost" : host, port);
  if (has_entry("server", at_host) || has_entry("server", at_any_host) || has_entry("server", "* *")) return server;
  server.listener = is_local ? listener_at_port(call, is_datagram ? "udp" : "tcp", port) : OUTSIDE;
  if (server.listener == OF_TEST && !is_datagram) add_entry("server", at_host);
  return server;
}

static Server server_at(const Call *call, const Peer *peer, bool is_datagram) {
  if (peer->any.sa_family == AF_UNIX) return server_at_path(call, peer);
  if (peer->any.sa_family == AF_INET || peer->any.sa_family == AF_INET6) return server_at_port(call, peer, is_datagram);
  return (Server){.listener = OF_TEST};
}

static struct connection *connection_of(ino_t socket) {
  for (size_t i = connection_count; i > 0; i--)
    if (connections[i - 1].socket == socket) return &connections[i - 1];
  return NULL;
}

/* A resolver connects a socket of UDP just to learn a route, which sends nothing. So such a socket is stopped only at a datagram. */
Answer on_connect(const Call *call) {
  const __u64 *argument = call->data.args;
  Peer peer;
  struct stat socket;
  if (!read_peer(call, argument[1], argument[2], &peer) || !stat_descriptor(call, argument[0], &socket)) return on_unreadable(call);
  bool is_datagram = is_udp(call, argument[0]);
  Server server = server_at(call, &peer, is_datagram);
  struct connection *earlier = connection_of(socket.st_ino);
  if (earlier) earlier->socket = 0;
  if (server.listener == OF_TEST && !is_datagram && peer.any.sa_family != AF_UNIX) note_work(call);
  if (server.listener == OF_TEST) return GO_ON;
  if (!is_datagram && is_fence_raised()) {
    if (server.listener == OUTSIDE) return refuse(call, server.name, ECONNREFUSED);
    return peer.any.sa_family == AF_UNIX && peer.local.sun_path[0] ? -ENOENT : -ECONNREFUSED;
  }
  if (!is_datagram && server.listener == OUTSIDE) note_outside_use(call, server.name);
  connections = reallocarray(connections, connection_count + 1, sizeof *connections);
  connections[connection_count++] = (struct connection){socket.st_ino, is_datagram, server};
  return GO_ON;
}

/* A socket holds no data, so the program may make one anywhere. It may then connect to that socket, and remove it. */
Answer on_bind(const Call *call) {
  Peer peer;
  if (!read_peer(call, call->data.args[1], call->data.args[2], &peer) || peer.any.sa_family != AF_UNIX) return GO_ON;
  Path path = path_of(call, &peer);
  if (path.text[0] == '/' && access(path.text, F_OK) && !has_entry_above("own", path.text)) add_entry("own", path.text);
  return GO_ON;
}

static Answer stop_sending(const Call *call, const Server *server, bool is_datagram, Answer result) {
  if (server->listener == OF_TEST) return GO_ON;
  if (!is_datagram) return refuse(call, server->name, ECONNRESET);
  return server->listener == NOBODY ? result : pretend_altered(call, server->name, result);
}

Answer on_send(const Call *call, int descriptor, uint64_t address, size_t size, Answer result) {
  Peer peer;
  struct stat socket;
  if ((connection_count == 0 && address == 0) || !is_fence_raised()) return GO_ON;
  if (!stat_descriptor(call, descriptor, &socket)) return on_unreadable(call);
  if (!S_ISSOCK(socket.st_mode)) return GO_ON;
  const struct connection *connection = connection_of(socket.st_ino);
  if (address == 0 || size == 0) return connection ? stop_sending(call, &connection->server, connection->is_datagram, result) : GO_ON;
  if (!read_peer(call, address, size, &peer)) return on_unreadable(call);
  bool is_datagram = is_udp(call, descriptor) || peer.any.sa_family == AF_UNIX;
  Server server = server_at(call, &peer, is_datagram);
  return stop_sending(call, &server, is_datagram, result);
}
