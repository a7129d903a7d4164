#!/bin/sh
# Three etcd nodes, each in a network namespace with two links: one to this machine, and one to the other nodes. `cut`
# takes the third node off the other nodes, and it still answers here. Needs root and iproute2.
# usage: etcd-cluster.sh up|cut|heal|down NAME FOLDER
set -eu
name=$2
folder=$3
hub=$name-hub

# Without --pre-vote, a node that comes back forces an election, and writes fail meanwhile.
start() {
  cluster=n0=http://10.99.7.1:2380,n1=http://10.99.7.2:2380,n2=http://10.99.7.3:2380
  near=http://10.98.$((70 + $1)).2:2379
  peer=http://10.99.7.$(($1 + 1)):2380
  ip netns exec "$name-$1" etcd --name "n$1" --data-dir "$folder/$1" --initial-cluster "$cluster" \
    --listen-client-urls "$near" --advertise-client-urls "$near" --listen-peer-urls "$peer" \
    --initial-advertise-peer-urls "$peer" --heartbeat-interval 200 --election-timeout 2000 --pre-vote >"$folder/$1.log" 2>&1 &
}

case $1 in
up)
  ip netns add "$hub"
  ip -n "$hub" link add bridge type bridge
  ip -n "$hub" link set bridge up
  for i in 0 1 2; do
    ip netns add "$name-$i"
    ip -n "$name-$i" link set lo up
    ip -n "$hub" link add "peer$i" type veth peer name peers netns "$name-$i"
    ip -n "$hub" link set "peer$i" master bridge up
    ip -n "$name-$i" addr add "10.99.7.$((i + 1))/24" dev peers
    ip -n "$name-$i" link set peers up
    ip link add "$name$i" type veth peer name near netns "$name-$i"
    ip addr add "10.98.$((70 + i)).1/30" dev "$name$i"
    ip link set "$name$i" up
    ip -n "$name-$i" addr add "10.98.$((70 + i)).2/30" dev near
    ip -n "$name-$i" link set near up
  done
  # The first two elect a leader before the third is there, so it is a follower when it is cut off.
  start 0
  start 1
  until grep -q 'elected leader' "$folder/0.log"; do sleep 0.2; done
  start 2
  until grep -q 'elected leader' "$folder/2.log"; do sleep 0.2; done
  ;;
cut) ip -n "$hub" link set peer2 down ;;
heal) ip -n "$hub" link set peer2 up ;;
down)
  for i in 0 1 2; do
    ip netns pids "$name-$i" | xargs -r kill -9
    ip netns del "$name-$i"
  done
  ip netns del "$hub"
  ;;
esac
