# What `.ci/run` and `.ci/full` share: the programs that tests need, timed steps, and the runs of vitest.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export NO_COLOR=1
PATH="$PATH:/usr/sbin"
work=$(mktemp -d)
trap 'code=$?; summarize || code=1; rm -rf "$work"; exit "$code"' EXIT

# step TITLE COMMAND…
step() {
  local title=$1 began=$SECONDS
  shift
  printf '\n== %s\n' "$title"
  "$@"
  printf '%6s s  %s\n' $((SECONDS - began)) "$title" >>"$work/times.txt"
}

# Runs two functions at once, for steps that use one core each. The output of the second follows that of the first.
side_by_side() {
  local first second code=0
  ("$1") &
  first=$!
  ("$2") >"$work/second.txt" 2>&1 &
  second=$!
  wait "$first" || code=$?
  wait "$second" || code=$?
  cat "$work/second.txt"
  return "$code"
}

# with_report COMMAND…: a command that runs vitest. Its JSON report goes into the summary.
with_report() {
  "$@" --reporter=default --reporter=json --outputFile.json="$(mktemp "$work/tests-XXXXXX.json")"
}

# Prints the whole output of a command if it fails, and else its last line.
briefly() {
  local output
  output=$("$@" 2>&1) || { printf '%s\n' "$output"; return 1; }
  tail -n 1 <<<"$output"
}

summarize() {
  printf '\n== times (%s s in all)\n' "$SECONDS"
  [ ! -e "$work/times.txt" ] || cat "$work/times.txt"
  node scripts/summarize-tests.mjs "$work"/tests-*.json
}

apt_install() {
  local root=''
  [ "$(id -u)" -eq 0 ] || root=sudo
  $root apt-get update -qq
  $root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null
}

install_programs() {
  local program
  for program in spin cc python3 openssl chromium etcd redis-server mariadb-install-db nats-server ip postgres java; do
    PATH="$PATH:$(printf %s: /usr/lib/postgresql/*/bin)" command -v "$program" >/dev/null && continue
    apt_install spin gcc libc6-dev python3 openssl chromium postgresql etcd-server redis-server mariadb-server \
      nats-server iproute2 default-jdk-headless
    break
  done
  # The tests start Python thousands of times, and the shim of a version manager takes five times as long.
  if [ -x /usr/bin/python3 ]; then
    mkdir "$work/bin" && ln -s /usr/bin/python3 "$work/bin/" && PATH="$work/bin:$PATH"
  fi
  # Only .ci/full runs examples/effects/charge.py.
  [ "${CHECKS:-}" != full ] || python3 -c 'import requests' 2>/dev/null || apt_install python3-requests
  # Only .ci/full runs examples/tryton, and programs on SQLite's shell.
  command -v sqlite3 >/dev/null || apt_install sqlite3
  [ "${CHECKS:-}" != full ] || python3 -c 'import proteus, psycopg2, trytond.modules.stock' 2>/dev/null ||
    apt_install python3-psycopg2 tryton-server tryton-modules-stock tryton-proteus
  # Only .ci/full runs examples/workers.
  [ "${CHECKS:-}" != full ] || { command -v sidekiq >/dev/null && python3 -c 'import celery, redis, rq' 2>/dev/null; } ||
    apt_install python3-celery python3-redis python3-rq ruby-sidekiq
  from_conda_forge temporal temporalio-cli=1.7.0
  # Only .ci/full compiles the starter and the tutorial in Go.
  [ "${CHECKS:-}" != full ] || from_conda_forge go go-nocgo=1.26.3
}

# from_conda_forge COMMAND PACKAGE: installs the package, unless the command is there.
from_conda_forge() {
  command -v "$1" >/dev/null && return
  command -v micromamba >/dev/null || { echo "install the command $1, or micromamba to get it from conda-forge" >&2; return 1; }
  micromamba create --quiet --yes --prefix "$work/$1" --override-channels --channel conda-forge "$2"
  PATH="$PATH:$work/$1/bin"
}

# The lock file names no registry, so npm asks for the address of every package. Its cache knows them, unless it is older than the lock.
install_packages() {
  npm ci --no-audit --no-fund --prefer-offline || npm ci --no-audit --no-fund
}

lint_and_types() {
  npm run -s lint
  npm run -s types
}

# `npm start` must print each line that the README's first screen shows of it.
main_job() {
  npm start >"$work/start.txt" 2>&1 || { cat "$work/start.txt"; return 1; }
  awk '/^```text/ { shown = 1; next } shown && /^```/ { exit } shown && $0 != "…"' README.md >"$work/shown.txt"
  [ -s "$work/shown.txt" ] && grep -xFf "$work/shown.txt" "$work/start.txt" | diff "$work/shown.txt" -
}

# Leaves the package installed in $work/empty.
package() {
  npm pack --silent --pack-destination "$work"
  npx publint "$work"/composite-finality-*.tgz
  bash scripts/try-command.sh "$work"/composite-finality-*.tgz "$work/empty"
}

library_page() {
  bash scripts/try-package.sh "$work"/composite-finality-*.tgz
}

# same_bytes MAJOR…: the installed package gives the committed traces on these versions of Node.
same_bytes() {
  local major
  for major in "$@"; do
    mkdir "$work/node$major"
    (cd "$work/node$major" && npm init -y >/dev/null && npm install --engine-strict=false "node@$major" >/dev/null)
    "$work/node$major/node_modules/node/bin/node" scripts/compare-traces.mjs \
      "$work/empty/node_modules/composite-finality/dist/bin/finality.js"
  done
}
