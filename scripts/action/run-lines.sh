#!/bin/bash
# Is sourced before the lines of the action's input `run`, in a shell with `-e`. The first command that fails ends the lines, unless it
# has failed with a verdict. A test shows that by a new record in $FINALITY_VERDICTS, also from within a test runner or a task runner.
# The exit code of such a command goes to the file $FINALITY_VERDICTS.failed, so that the action still fails.

finality_seen= finality_passed_over= finality_depth=0 finality_replaces_errexit=

finality_after_failure() {
  local code=$1 command=$2 depth=${#FUNCNAME[@]} verdicts
  verdicts=$(ls "$FINALITY_VERDICTS")
  # The lines have said `set +e`, and look at exit codes themselves.
  if [[ $- != *e* && -z $finality_replaces_errexit ]]; then
    finality_seen=$verdicts
    return 0
  fi
  local has_verdict= is_returning=
  if [[ -n $verdicts && $verdicts != "$finality_seen" ]]; then has_verdict=true; fi
  # A shell function that ends with a failed test fails once more, in its caller.
  if [[ $command == "$finality_passed_over" ]] && ((depth < finality_depth)); then is_returning=true; fi
  # A subshell in which something else has failed after a verdict ends the lines too.
  local ended_level
  ended_level=$(cat "$FINALITY_VERDICTS.ended" 2> /dev/null || true)
  if [[ -z $has_verdict && -z $is_returning ]] || ((${ended_level:-0} > BASH_SUBSHELL)); then
    echo "$BASH_SUBSHELL" >| "$FINALITY_VERDICTS.ended"
    exit "$code"
  fi
  finality_seen=$verdicts finality_passed_over=$command finality_depth=$depth
  echo "$code" >| "$FINALITY_VERDICTS.failed"
  # With `-e`, the shell would exit after this trap. From now on the trap ends the lines itself.
  finality_replaces_errexit=true
  set +e
}

set -E
trap 'finality_after_failure "$?" "$BASH_COMMAND"' ERR
