/* An addon with the functions connect(port) and send(), as a native database client has them. Model-written. */
#include <arpa/inet.h>
#include <node_api.h>
#include <unistd.h>

static int connection = -1;

static napi_value open_connection(napi_env env, napi_callback_info info) {
  size_t count = 1;
  napi_value value;
  int port;
  napi_get_cb_info(env, info, &count, &value, NULL, NULL);
  napi_get_value_int32(env, value, &port);
  struct sockaddr_in server = {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}};
  connection = socket(AF_INET, SOCK_STREAM, 0);
  if (connect(connection, (struct sockaddr *)&server, sizeof server) < 0) napi_throw_error(env, NULL, "connect");
  return NULL;
}

static napi_value send_command(napi_env env, napi_callback_info info) {
  if (write(connection, "delete", 6) < 0) napi_throw_error(env, NULL, "write");
  return NULL;
}

NAPI_MODULE_INIT() {
  napi_property_descriptor functions[] = {
      {"connect", NULL, open_connection, .attributes = napi_default_jsproperty},
      {"send", NULL, send_command, .attributes = napi_default_jsproperty},
  };
  napi_define_properties(env, exports, 2, functions);
  return exports;
}
