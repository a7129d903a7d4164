# The machine of a reader of the README: an ordinary user with an empty home, no cache and no git repository, whose PATH has only node,
# npm, and the shell in which npm runs scripts. That user works in a copy, since this clone may lie in a folder of root's.

as_ordinary_user() {
  if [ "$(id -u)" -eq 0 ]; then setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; else "$@"; fi
}

# copy_for_user FROM TO [OPTION OF TAR…]
copy_for_user() {
  as_ordinary_user mkdir -p "$2"
  tar -C "$1" "${@:3}" -cf - . | as_ordinary_user tar -C "$2" -xf -
}

# Links node and npm into the PATH. Each is copied first if the user cannot reach it, as under root's version manager.
provide_node() {
  local node npm library
  node=$(node -p process.execPath)
  npm=$(npm exec --call 'echo "$npm_execpath"')
  if ! as_ordinary_user test -x "$node"; then
    install -D -m 755 "$node" "$bare/node/bin/node"
    # A build may look for its own libraries beside its folder.
    for library in "${node%/*}"/../lib/*.so*; do
      [ ! -f "$library" ] || install -D -m 755 -t "$bare/node/lib" "$library"
    done
    node=$bare/node/bin/node
  fi
  if ! as_ordinary_user test -r "$npm"; then
    copy_for_user "${npm%/bin/*}" "$bare/npm"
    npm=$bare/npm/bin/${npm##*/}
  fi
  as_ordinary_user ln -s "$node" "$bare/bin/node"
  as_ordinary_user ln -s "$npm" "$bare/bin/npm"
  as_ordinary_user ln -s /bin/sh "$bare/bin/sh"
}

# Call this once the packages are installed. It sets $bare to the folder of that machine.
prepare_bare_machine() {
  bare=$(as_ordinary_user mktemp -d 2>/dev/null || as_ordinary_user mktemp -d -p /tmp)
  trap 'rm -rf "$work" "$bare"' EXIT
  as_ordinary_user mkdir "$bare"/{bin,home,tmp}
  provide_node
  copy_for_user . "$bare/clone" --exclude=./{.git,.finality,'.built-*'} --exclude=./node_modules/{.cache,.vite,.vitest-cache}
}

# on_bare_machine COMMAND…: within `test_step`, it also brings vitest's report back.
on_bare_machine() {
  local code=0 variables=(PATH="$bare/bin" HOME="$bare/home" TMPDIR="$bare/tmp" NO_COLOR=1 npm_config_update_notifier=false)
  (cd "$bare/clone" && as_ordinary_user env -i "${variables[@]}" ${CI+"CI=$CI"} \
    "${@/#--outputFile.json=*/--outputFile.json=$bare/report.json}") || code=$?
  [ -z "${report:-}" ] || sed "s|$bare/clone/||g" "$bare/report.json" >"$report"
  return "$code"
}
