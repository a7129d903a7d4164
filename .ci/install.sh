# What the three scripts of this folder begin with: the programs and packages that tests need, and the names of lanes.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export NO_COLOR=1
# With this variable, tests would start the command that it names, and not a build of these sources.
unset FINALITY_COMMAND
# Only `.ci/full` sets these variables.
export KNOWN_ONLY='' THIRD=''
PATH="$PATH:/usr/sbin"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# choose_lanes [LANE…] sets $lanes to those lanes, or to all. It refuses an unknown one.
choose_lanes() {
  local all lane
  all=$(node -p 'Object.keys(require("./.ci/lanes.json")).join("\n")')
  for lane in "$@"; do
    grep -qxF -- "$lane" <<<"$all" || { echo "There is no lane \"$lane\". The lanes are:" $all >&2; exit 64; }
  done
  lanes=${*:-$all}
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
  command -v sqlite3 >/dev/null || apt_install sqlite3
  from_conda_forge temporal temporalio-cli=1.7.0
  # `.ci/run` needs none of the rest, which is for examples, starters and saved failures.
  [ -n "${CHECKS:-}" ] || return 0
  python3 -c 'import requests, pymysql, kombu, pika' 2>/dev/null || apt_install python3-{requests,pymysql,kombu,pika}
  python3 -c 'import proteus, psycopg2, trytond.modules.stock' 2>/dev/null ||
    apt_install python3-psycopg2 tryton-server tryton-modules-stock tryton-proteus
  { command -v sidekiq >/dev/null && python3 -c 'import celery, redis, rq' 2>/dev/null; } ||
    apt_install python3-celery python3-redis python3-rq ruby-sidekiq
  { [ -f /usr/share/java/btm.jar ] && [ -x /usr/lib/rabbitmq/bin/rabbitmq-server ]; } ||
    apt_install rabbitmq-server libbtm-java libgeronimo-jta-1.2-spec-java libmariadb-java libslf4j-java
  command -v nginx >/dev/null || apt_install nginx-light
  from_conda_forge mongod mongodb=7.0.34
  from_conda_forge docker-compose docker-compose=5.5.1
  from_conda_forge valkey-server valkey-server=9.1.0
  from_conda_forge go go-nocgo=1.26.3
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

install_all() {
  echo '== programs, servers and packages'
  install_packages &
  local packages=$!
  install_programs
  wait "$packages"
}
