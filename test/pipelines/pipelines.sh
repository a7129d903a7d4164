#!/bin/bash
# Pipelines for `finality gate`, model-written from the pages and --help alone, each with the answer that it must get.
#
#   npm run build && bash test/pipelines/pipelines.sh [name…]      each in a new git repository
#   WITHOUT_GIT=1 …                                                each in a plain folder
#   EXCEPT='name…' …                                               all but these
#   PARTS=2 PART=0 …                                               every second one, from the first on
#
# `wants EXIT[|EXIT] PATTERN command…` runs a command and compares its exit code, and what it prints, with what a user expects (-: anything).
HERE=$(cd "$(dirname "$0")/../.." && pwd)
export FINALITY_COMMAND=${FINALITY_COMMAND:-$HERE/dist/bin/finality.js}
unset CI FINALITY_JOB FINALITY_VERDICTS ${!FINALITY_GATE*} ${!GITHUB_*} ${!GITLAB_*} ${!CI_*}
export FINALITY_CI=none PYTHONDONTWRITEBYTECODE=
finality() { node "$FINALITY_COMMAND" "$@"; }
export -f finality

S='stdio:python3 sink.py' ONE='--case cas-lost-to-abort' RUNS='.finality/runs/*.events.ndjson'
sink() { cp "$HERE/starters/sink.py" "${1:-sink.py}"; }
# It takes a lost CAS for COMMIT, always or where a Python expression holds.
breaks() { local file=${2:-sink.py}; sed -i "s/^\( *\)value = self.understood(child, answer) if answer.*/&\n\1value = \"COMMIT\" if (${1:-True}) else value/" "$file"; }
commits() { [ -n "$WITHOUT_GIT" ] || { git add -A; git -c user.name=a -c user.email=a@b commit -qm a; } > /dev/null; }
tests() { commits; finality test sink "${@:-$S}" $ONE >> "$LOGS/test" 2>&1; }
policy() { finality gate "${@:-latest}" --write-policy p.json > /dev/null 2>&1; }
gate() { finality gate "${@:-.finality/runs/*}" --policy p.json; }
gates() { finality gate $RUNS --policy p.json "$@"; }
# Yesterday: a good sink, its policy, and nothing left of the run. The policy is the same everywhere, so it is written once.
before() {
  sink
  if [ -e "$ROOT/yesterday.json" ]; then cp "$ROOT/yesterday.json" p.json; return; fi
  tests; policy; rm -rf .finality; cp p.json "$ROOT/yesterday.json"
}

wants() {
  local codes=$1 pattern=$2 code=0; shift 2
  "$@" > "$LOGS/said" 2>&1 || code=$?
  if [[ "|$codes|" != *"|$code|"* ]]; then
    if [ "$code" = 0 ]; then echo "WRONG YES $NAME: $* exits 0, not $codes"; else echo "WRONG NO  $NAME: $* exits $code, not $codes"; fi
    sed 's/^/            /' "$LOGS/said" | head -12
  elif [ "$pattern" != - ] && ! grep -Eqi -- "$pattern" "$LOGS/said"; then
    echo "UNCLEAR   $NAME: $* exits $code and does not say /$pattern/"; sed 's/^/            /' "$LOGS/said" | head -12
  fi
}
# Only git shows that a run of another job has tested the same code, or that a file which no command names has changed.
counts_in_another_job() { if [ -z "$WITHOUT_GIT" ]; then wants 0 yes gates; else wants 2 'Without git.*FINALITY_JOB' gates; fi; }
sees_change_of() { if [ -z "$WITHOUT_GIT" ]; then wants 2 "$1 has changed" gates; else wants 0 'has not seen other files' gates; fi; }

# --- environments and matrices
one_of_three_databases_fails() { before; breaks '__import__("os").environ.get("DB") == "mysql"'; for db in postgres mysql sqlite; do DB=$db tests; done; wants 1 CEF-TIM-06 gates; }
database_in_the_arguments_one_missing() { sink; for db in a b; do tests "$S --db $db"; done; policy $RUNS; wants 0 yes gates; rm -rf .finality; tests "$S --db a"; wants 2 - gates; wants 2 'db b' gates; }
setting_before_the_command() { sink; wants 0 held finality test sink 'stdio:DB=postgres python3 sink.py' $ONE; policy; wants 0 yes gates; echo '#' >> sink.py; wants 2 changed gates; }
setting_before_the_command_fails() { sink; tests 'stdio:DB=mysql python3 sink.py'; policy; rm -rf .finality; breaks '__import__("os").environ.get("DB") == "mysql"'; tests 'stdio:DB=mysql python3 sink.py'; wants 1 CEF-TIM-06 gates; }
setting_by_env() { sink; tests 'stdio:env DB=postgres python3 sink.py'; policy; wants 0 yes gates; }
setting_with_spaces() { sink; wants 0 held finality test sink "stdio:NAME='a b' python3 sink.py" $ONE; }
matrix_of_two_artifacts_merged_into_one_folder() { # two machines, one red; the artifacts are unpacked over each other
  before; breaks '__import__("os").environ.get("DB") == "mysql"'; export FINALITY_JOB=7
  for db in mysql postgres; do mkdir $db; cp sink.py $db; done; for db in mysql postgres; do (cd $db; DB=$db tests); done
  mkdir -p .finality; cp -r mysql/.finality/. postgres/.finality/. .finality; wants 1 CEF-TIM-06 gates; }
matrix_entry_left_nothing() { sink; for db in a b; do tests "stdio:DB=$db python3 sink.py"; done; policy .finality; rm -rf .finality; tests 'stdio:DB=a python3 sink.py'; wants 2 'DB=b' gates; }
matrix_gated_by_another_job() { before; export GITHUB_ACTIONS=true GITHUB_RUN_ID=5 GITHUB_RUN_ATTEMPT=1 GITHUB_REPOSITORY=a/b GITHUB_WORKFLOW=ci; GITHUB_JOB=test tests; GITHUB_JOB=gate counts_in_another_job
  rm -rf .finality; export FINALITY_JOB=5; GITHUB_JOB=test tests; GITHUB_JOB=gate wants 0 yes gates; }

# --- a job that is tried again, and caches
second_attempt_left_nothing() { before; export GITHUB_ACTIONS=true GITHUB_RUN_ID=5 GITHUB_JOB=test GITHUB_REPOSITORY=a/b; GITHUB_RUN_ATTEMPT=1 tests; export GITHUB_RUN_ATTEMPT=2; counts_in_another_job; }
second_attempt_of_a_red_build_is_green() { before; breaks '__import__("os").environ["D"] == "1"'; export FINALITY_JOB=5; D=1 tests; D=2 tests; wants 1 CEF-TIM-06 gates; }
cache_has_yesterdays_green() { before; FINALITY_JOB=monday tests; export FINALITY_JOB=tuesday; counts_in_another_job; touch schema.sql; wants 2 'schema.sql|job' gates; }
cache_has_yesterdays_red_of_another_build() { before; cp sink.py good; breaks; FINALITY_JOB=monday tests; cp good sink.py; export FINALITY_JOB=tuesday; tests; wants 0 yes gates; }
cache_has_yesterdays_red_of_this_build() { before; breaks '__import__("os").environ["D"] == "1"'; D=1 FINALITY_JOB=monday tests; export FINALITY_JOB=tuesday D=2; tests; wants 1 CEF-TIM-06 gates; }
retry_writes_a_report_after_its_test() { before; breaks '__import__("os").environ["D"] == "1"'; D=1 FINALITY_JOB=monday tests; export FINALITY_JOB=tuesday D=2; tests; touch coverage.xml; wants 1 CEF-TIM-06 gates; }
retry_after_a_commit_of_the_same_files() { before; breaks '__import__("os").environ["D"] == "1"'; D=1 FINALITY_JOB=monday finality test sink "$S" $ONE > /dev/null; export FINALITY_JOB=tuesday D=2; tests; touch coverage.xml; wants 1 CEF-TIM-06 gates; }
cache_is_restored_over_todays_record() { # a cache step that comes after the tests
  before; FINALITY_JOB=monday tests; cp -r .finality cache; rm -rf .finality; export FINALITY_JOB=tuesday; tests; cp -r cache/. .finality; wants 0 yes gates; }
cache_is_restored_over_todays_red_record() { before; breaks '__import__("os").environ["D"] == "2"'; D=1 FINALITY_JOB=monday tests; cp -r .finality cache; rm -rf .finality; export FINALITY_JOB=tuesday D=2; tests; cp -r cache/. .finality; wants '1|2' . gates; }

# --- monorepos
services() { git init -q .; for s in "$@"; do mkdir -p services/$s; sink services/$s/sink.py; done; for s in "$@"; do (cd services/$s; tests); done; }
monorepo() { services a b; policy services/*/$RUNS; wants 0 yes gate services/*/$RUNS; }
monorepo_gets_a_service_after_the_test() { services a; services b; cd services/a; policy; wants 2 services/b/sink.py gates; }
monorepo_one_did_not_run() { services a b; policy services/*/$RUNS; rm -rf services/b/.finality; wants 2 services/b gate services/*/$RUNS; }
monorepo_one_fails() { services a b; policy services/*/$RUNS; rm -rf services/*/.finality; breaks True services/b/sink.py; for s in a b; do (cd services/$s; tests); done; wants 1 services/b gate services/*/$RUNS; }
monorepo_one_twice() { services a b; policy services/*/$RUNS; rm -rf services/b/.finality; cp -r services/a/.finality services/b; wants 2 services/b gate services/*/$RUNS; }
monorepo_service_renamed() { services a b; policy services/*/$RUNS; mv services/b services/c; rm -rf services/c/.finality; (cd services/c; tests); wants 2 services/b gate services/*/$RUNS; }
monorepo_gated_within_each_service() { services a b; for s in a b; do (cd services/$s; policy; wants 0 yes gates); done; }
monorepo_as_a_worktree() { git init -q main; cd main; sink; git add .; git -c user.name=a -c user.email=a@b commit -qm a; git worktree add -q ../other 2> /dev/null; cd ../other; mkdir s; mv sink.py s; cd s; tests; policy; wants 0 yes gates; }
monorepo_shared_library_changed() { git init -q .; mkdir -p lib a; sink lib/core.py; printf 'import sys, runpy\nsys.path.insert(0, "../lib")\nrunpy.run_path("../lib/core.py", run_name="__main__")\n' > a/sink.py; cd a; tests; policy; wants 0 yes gates; breaks True ../lib/core.py; wants 2 changed gates; }

# --- a suite that was filtered leaves only the first line of its record
fails_in() { mkdir -p "$1"; (cd "$1"; sink; breaks; wants "$2" - tests); }
policy_of_a_filtered_suite() { sink; tests; sed -i '2,$d' $RUNS; wants 65 'remove that file, and run the whole test' finality gate $RUNS --write-policy p.json; }

# --- tests that are given the policy and the baseline
given() { export FINALITY_JOB=1 FINALITY_GATE_POLICY=$PWD/p.json FINALITY_GATE_BASELINE=${1:+$PWD/$1}; }
given_no_baseline() { before; given; wants 0 - tests; breaks; wants 1 - tests; wants 1 CEF-TIM-06 gates; }
given_a_baseline() { known; given b.json; wants 0 'baseline accepts' finality test sink "$S" $ONE; wants 0 yes gates --baseline b.json; FINALITY_GATED=false wants 1 - tests; }
given_a_baseline_for_another_bug() { known; given b.json; sed -i 's/^            if value != "EMPTY":/&\n                value = "COMMIT"/' sink.py; wants 1 'will refuse' finality test sink "$S" $ONE timer-log-abort; }
given_an_expired_baseline() { known 2001-01-01; given b.json; wants 1 'accepted only until' finality test sink "$S" $ONE; }
given_a_baseline_that_is_not_there() { known; given c.json; wants 1 'cannot be read.*c.json' finality test sink "$S" $ONE; }
given_a_baseline_and_no_sink() { known; given b.json; echo 'raise SystemExit(1)' > sink.py; wants 3 - tests; }
given_to_shards() { known; given; wants 1 - tests "$S" --shard 1/2; rm -rf .finality; given b.json; for i in 1 2; do wants 0 - tests "$S" --shard $i/2; done; wants 0 accepts finality runs merge .finality/runs; wants 0 yes gates --baseline b.json; }
given_a_policy_and_a_smaller_run() { before; given; wants 0 held finality test sink "$S" --case timer-log-abort; tests; wants 0 yes gates; }
policy_of_a_refused_command() { finality lint absent.json; wants 65 refused finality gate latest --write-policy p.json; wants 1 - test -e p.json; }

# --- which code was tested
file_is_named_through_the_shell() { export FINALITY_JOB=1; for T in 'stdio:python3 "$PWD/sink.py"' 'stdio:sh -c "cd . && exec python3 sink.py"'; do rm -rf .finality; sink; tests "$T"; policy; wants 0 yes gates; breaks; wants 2 'sink.py has changed' gates; done; }
tracked_file_changes_in_the_job() { git init -q .; export FINALITY_JOB=1; sink; commits; tests 'stdio:python3 $(ls *.py)'; policy; wants 0 yes gates; breaks; wants 2 'sink.py has changed' gates; rm sink.py; wants 2 'sink.py has changed' gates; }
checkout_of_another_owner() { before; commits; chown 65534 . .git; export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1 FINALITY_JOB=1; tests; wants 0 'Git refuses.*safe.directory' gates; export FINALITY_JOB=2; wants 2 'Git refuses.*safe.directory' gates; chown 0 . .git; wants 2 safe.directory gates; }
submodule_is_not_fetched() { git init -q "$LOGS/lib"; (cd "$LOGS/lib"; touch core.py; commits); git -c protocol.file.allow=always submodule -q add "$LOGS/lib" lib; before; tests "$S" --sources lib; wants 0 yes gates; git submodule -q deinit lib; wants 2 'submodule lib, which is not fetched' gates; }
settings_change() { before; echo 1 > settings.json; tests; echo 2 > settings.json; sees_change_of settings.json; commits; sees_change_of settings.json; echo 1 > settings.json; wants 0 yes gates; }
test_writes_a_database() { git init -q .; sink; tests 'stdio:touch pay.db && python3 sink.py'; policy; wants 2 'pay.db has changed.*git ignore' gates; }
tested_file_is_deleted_in_the_job() { before; export FINALITY_JOB=1; tests; rm sink.py; wants 2 'sink.py has changed' gates; }
report_is_rewritten_in_the_job() { before; export FINALITY_JOB=1; tests; echo 1 > coverage.xml; wants 0 'coverage.xml|without git' gates
  [ -n "$WITHOUT_GIT" ] || { tests; echo 2 > coverage.xml; wants 2 'coverage.xml has changed' gates; }; }
our_reports_lie_beside_the_code() { before; tests; for f in text.txt html.html json.json junit.xml ctrf.json sarif.sarif markdown.md annotations.txt implementation-status.md; do finality report --format ${f%.*} > $f; done
  gates --summary gate.md > gate.txt; wants 0 'gate: yes' cat gate.md; cp -r .finality downloaded; wants 0 yes gates; commits; wants 0 yes gates; }
program_after_a_migration() { mkdir app; sink app/__main__.py; echo pass > migrate.py; tests 'stdio:python3 migrate.py && python3 -m app'; policy; wants 0 yes gates; echo 'raise SystemExit(1)' > app/__main__.py; wants 2 app/__main__.py gates; }
repair_in_an_imported_file() { git init -q .; before; sink core.py; breaks True core.py; printf 'import core\ncore.Wire().serve()\n' > sink.py; FINALITY_JOB=1 tests; sink core.py; export FINALITY_JOB=2; wants 2 'core.py has changed.*did not pass' gates; tests; wants 0 yes gates; }
smaller_run_ends_no_failure() { sink; finality test sink "$S" --case timer-log-abort > /dev/null; policy; breaks; tests; echo '#' >> sink.py; finality test sink "$S" --case timer-log-abort > /dev/null; wants 2 'did not pass' gates; }
installed_command_counts_only_in_its_job() { sink; printf '#!/bin/sh\nexec python3 sink.py\n' > "$LOGS/pay"; chmod +x "$LOGS/pay"; PATH=$LOGS:$PATH; export FINALITY_JOB=1; tests stdio:pay; policy; wants 0 yes gates; FINALITY_JOB=2 wants 2 'in this job' gates; }
ignored_build_counts_only_in_its_job() { before; echo sink.py >> .gitignore; FINALITY_JOB=1 tests; FINALITY_JOB=2 wants 2 'in this job' gates; }
task_runner_filters_the_environment() { before; tests; gated; counts_in_another_job; }
shards_with_another_imported_file() { git init -q .; whole; shards 1/2; touch core.py; shards 2/2; wants 65 'other code' finality runs merge part-*.ndjson; }
findings_of_two_services() { git init -q .; fails_in a 1; fails_in b 1; for order in 'a/.finality b/.finality' 'b/.finality a/.finality'; do for text in '"uri": "b/sink.py"' startLine 'conformance/b/sink.py/"'; do wants 0 "$text" finality report $order --format sarif; done; done; }
findings_of_a_folder_of_sources() { mkdir src; sink src/sink.py; breaks True src/sink.py; tests 'stdio:sh -c "exec python3 src/sink.py"' --sources src; wants 0 'error file=src/sink.py' finality report --format annotations; }

# --- names
sink_file_renamed() { before; mv sink.py pay.py; tests 'stdio:python3 pay.py'; wants 2 'sink.py' gates; }
sink_names_itself_anew() { sink; breaks; tests; policy; finality gate latest --policy p.json --baseline b.json --update-baseline --reason r --owner o --expires 2099-01-01 > /dev/null 2>&1; wants 0 yes gates --baseline b.json
  rm -rf .finality; sed -i 's/"python starter"/"pay"/' sink.py; tests; wants 1 'pay' gates --baseline b.json; }
file_names_with_spaces() { sink 'my sinkä.py'; tests 'stdio:python3 "my sinkä.py"'; policy; wants 0 yes gates; echo '#' >> 'my sinkä.py'; wants 2 changed gates; }

# --- what the build consists of
lock_file_changes() { sink; echo a==1 > requirements.txt; tests "$S" --sources requirements.txt; policy; wants 0 yes gates; echo a==2 > requirements.txt; wants 2 requirements.txt gates; }
virtualenv() { python3 -m venv --without-pip .venv; sink; tests 'stdio:.venv/bin/python sink.py'; policy; wants 0 yes gates; breaks; wants 2 changed gates; }
virtualenv_has_the_sink() { # a console script, as pip writes it; the package behind it is built anew
  python3 -m venv --without-pip .venv; site=$(echo .venv/lib/python3*/site-packages); sink $site/paysink.py; printf '#!%s/.venv/bin/python\nfrom paysink import Wire\nWire().serve()\n' "$PWD" > .venv/bin/paysink; chmod +x .venv/bin/paysink
  tests 'stdio:.venv/bin/paysink'; policy; breaks True $site/paysink.py; wants 2 'sources|changed' gates; }
virtualenv_activated() { python3 -m venv --without-pip .venv; . .venv/bin/activate; sink; tests; policy; wants 0 yes gates; }
container() { sink; mkdir bin; printf '#!/bin/sh\nexec python3 sink.py\n' > bin/docker; chmod +x bin/docker; PATH=$PWD/bin:$PATH; T='stdio:docker run --rm -i pay:latest'; tests "$T"; policy; wants 2 - gates; wants 2 'sources' gates; rm -rf .finality; echo FROM > Dockerfile; tests "$T" --sources Dockerfile sink.py; wants 0 yes gates; breaks; wants 2 changed gates; }
package_of_several_files() { mkdir pay; sink pay/core.py; touch pay/__init__.py; printf 'from pay import core\ncore.Wire().serve()\n' > sink.py; tests; policy; wants 0 yes gates; breaks True pay/core.py; sees_change_of pay/core.py; }
sources_folder_with_bytecode() { mkdir src; sink src/core.py; printf 'import sys; sys.path.insert(0, "src")\nfrom core import Wire\nWire().serve()\n' > run.py
  tests 'stdio:python3 -m run' --sources run.py src; wants 0 core ls src/__pycache__; policy; wants 0 yes gates; breaks True src/core.py; wants 2 changed gates; }
sources_folder_gets_a_file() { mkdir src; sink src/sink.py; T='stdio:python3 src/sink.py'; tests "$T" --sources src; policy; wants 0 yes gates; echo 'x = 1' > src/sitecustomize.py; wants 2 'src' gates; }
sources_folder_loses_a_file() { mkdir src; sink src/sink.py; echo > src/settings.py; tests 'stdio:python3 src/sink.py' --sources src; policy; rm src/settings.py; wants '0|2' src gates; }
sources_are_the_whole_folder() { git init -q .; sink; tests "$S" --sources .; policy; wants 0 yes gates; breaks; wants 2 changed gates; }
sources_symlink_to_a_folder() { mkdir v1 v2; sink v1/sink.py; sink v2/sink.py; breaks True v2/sink.py; ln -s v1 current; tests 'stdio:sh -c "exec python3 current/sink.py"' --sources current; policy; wants 0 yes gates; ln -sfn v2 current; wants 2 changed gates; }
symlinked_sink_points_elsewhere() { sink v1.py; sink v2.py; breaks True v2.py; ln -s v1.py sink.py; tests; policy; wants 0 yes gates; ln -sf v2.py sink.py; wants 2 changed gates; }
sources_with_a_broken_link_and_a_loop() { mkdir src; sink src/sink.py; ln -s nowhere src/broken; ln -s . src/loop; tests 'stdio:python3 src/sink.py' --sources src; policy; wants 0 yes gates; }
sources_as_a_quoted_pattern() { mkdir src; sink src/sink.py; wants '64|65' 'src/\*.py' finality test sink 'stdio:python3 src/sink.py' $ONE --sources 'src/*.py'; }
sources_that_are_not_there() { sink; wants '64|65' 'lock.txt' finality test sink "$S" $ONE --sources lock.txt; }
checked_out_with_other_line_ends() { sink; tests; policy; sed -i 's/$/\r/' sink.py; wants 0 yes gates; }
moved_to_another_machine() { mkdir one; cd one; sink; tests; policy; cd ..; mv one two; cd two; wants 0 yes gates; }

# --- records that are damaged
record() { ls .finality/runs/*.events.ndjson | head -1; }
record_edited_to_green() { before; breaks; tests; sed -i 's/"verdict":"violated"/"verdict":"held"/; s/"conclusion":"violated","exitCode":1/"conclusion":"held","exitCode":0/' "$(record)"; wants 65 'changed|by hand' gates; }
record_gets_another_plan() { sink; tests; policy; tests "$S" --level should; rm -rf .finality; tests "$S" --level may; sed -i '1s/"level":"MAY"/"level":"MUST"/; s/"value":"MAY"/"value":"MUST"/' "$(record)"; wants 65 'changed|by hand' gates; }
record_without_its_failing_lines() { before; breaks; tests; sed -i '/violated/d' "$(record)"; wants '2|65' . gates; }
record_cut_in_a_line() { before; tests; truncate -s -40 "$(record)"; wants '2|65' 'killed|end|cut' gates; }
record_cut_after_a_line() { before; tests; sed -i '$d' "$(record)"; wants 2 'killed|ended' gates; }
record_empty() { before; tests; : > "$(record)"; wants '2|65' 'empty|killed|ended' gates; }
records_in_one_file() { before; tests; cat "$(record)" "$(record)" > two.ndjson; wants 65 two.ndjson gate two.ndjson; }
record_downloaded_as_a_web_page() { before; mkdir -p .finality/runs; echo '<html>404</html>' > .finality/runs/a.events.ndjson; wants 65 'a.events' gates; }
record_given_twice() { before; tests; wants 0 yes gate $RUNS $RUNS "./$(record)"; }
folder_instead_of_records() { before; tests; wants '0|65' 'yes|folder' gate .finality/runs; }

# --- shards
shards() { for i in "$@"; do finality test sink "$S" --case cas-lost-to-abort timer-log-empty timer-log-commit timer-log-abort --shard $i --events part-${i%/*}.ndjson >> "$LOGS/test" 2>&1; done; }
whole() { sink; finality test sink "$S" --case cas-lost-to-abort timer-log-empty timer-log-commit timer-log-abort > /dev/null 2>&1; policy; cp "$(record)" whole.ndjson; rm -rf .finality; }
shards_in_another_order() { whole; shards 2/2 1/2; wants 0 held finality runs merge part-2.ndjson part-1.ndjson --events m.ndjson; wants 0 - cmp m.ndjson whole.ndjson; wants 0 yes gate m.ndjson part-*.ndjson; }
shard_missing() { whole; shards 1/2; wants 65 '2/2|missing|2 of 2' finality runs merge part-1.ndjson; wants 2 'merge|shard|part' gate part-1.ndjson; }
shard_doubled() { whole; shards 1/2; cp part-1.ndjson part-2.ndjson; wants 65 'twice|missing|2/2|2 of 2' finality runs merge part-*.ndjson; }
shards_of_two_divisions() { whole; shards 1/2 2/3; wants 65 . finality runs merge part-*.ndjson; }
shards_never_merged() { whole; shards 1/2 2/2; wants 2 merge gate part-*.ndjson; }
shard_is_red() { whole; breaks; shards 1/2 2/2; wants 1 CEF-TIM-06 finality runs merge part-*.ndjson --events m.ndjson; wants 1 CEF-TIM-06 gate m.ndjson; wants 1 CEF-TIM-06 gate m.ndjson part-*.ndjson; }
shard_of_another_build() { whole; shards 1/2; echo '#' >> sink.py; shards 2/2; wants 65 . finality runs merge part-*.ndjson; }
shard_tried_again_after_a_red_one() { whole; breaks '__import__("os").environ["D"] == "1"'; export D=1; shards 1/2 2/2; cp part-1.ndjson red-1.ndjson; cp part-2.ndjson red-2.ndjson; export D=2; shards 1/2 2/2; wants 0 held finality runs merge part-*.ndjson --events m.ndjson; wants 1 CEF-TIM-06 gate m.ndjson red-*.ndjson; }

# --- folders and disks
unprivileged() { setpriv --reuid=65534 --regid=65534 --clear-groups env HOME=/tmp "$@"; }
disk_full() { before; mkdir -p .finality/runs; (trap '' XFSZ; ulimit -f 1; tests; echo $? > code) 2> /dev/null; wants '2|64|65' . gates; }
events_to_a_full_disk() { before; wants 65 'full' finality test sink "$S" $ONE --events /dev/full; }
working_directory_read_only() { before; chmod 755 .; wants 0 held unprivileged node "$FINALITY_COMMAND" test sink "$S" $ONE; wants 0 yes unprivileged node "$FINALITY_COMMAND" gate latest --policy p.json; }
records_of_two_users_one_red() { before; breaks '__import__("os").getuid() != 0'; chmod 777 .; tests; unprivileged node "$FINALITY_COMMAND" test sink "$S" $ONE > /dev/null 2>&1; wants 1 CEF-TIM-06 gates; }

# --- time
clock_set_back() { before; cp sink.py good; breaks; tests; cp good sink.py; tests; touch -d 2001-01-01 $(ls -t $RUNS | head -1); wants 0 yes gates; }
latest_with_a_record_from_the_future() { before; breaks '__import__("os").environ.get("D") == "2"'; export FINALITY_JOB=1; tests; touch -d 2099-01-01 .finality/runs/*; D=2 tests; wants '1|2' . gate latest; }
two_at_the_same_time_one_red() { before; breaks '__import__("os").environ["D"] == "1"'; (D=1 tests) & (D=2 tests) & wait; wants 1 CEF-TIM-06 gates; }
four_equal_ones_at_the_same_time() { before; for i in 1 2 3 4; do tests & done; wait; wants 0 yes gates; }

# --- policies
edit() { node -e 'const f=require("fs"),p=JSON.parse(f.readFileSync("p.json","utf8"));(new Function("p","e",process.argv[1]))(p,p.evidence[0]);f.writeFileSync("p.json",JSON.stringify(p,null,2))' "$1"; }
policy_of_an_older_suite() { before; edit 'e.atLeast.suite="0.5"'; tests; wants 0 yes gates; }
policy_of_a_newer_suite() { before; edit 'e.atLeast.suite="0.100"'; tests; wants 1 '0\.100' gates; }
policy_names_a_case_that_is_gone() { before; edit 'e.checks.push("renamed-since")'; tests; wants '1|2' renamed-since gates; }
policy_with_a_slip() { before; edit 'e.cheks=e.checks;delete e.checks'; tests; wants 65 cheks gates; }
policy_without_evidence() { before; edit 'p.evidence=[]'; tests; wants '1|2|64|65' evidence gates; }
policy_with_windows_line_ends() { before; sed -i 's/$/\r/' p.json; tests; wants 0 yes gates; }
policy_with_a_byte_order_mark() { before; sed -i '1s/^/\xef\xbb\xbf/' p.json; tests; wants 0 yes gates; }
policy_from_powershell() { before; iconv -t UTF-16 p.json > q; mv q p.json; tests; wants 0 yes gates; }
policy_wants_two_seeds_and_gets_one_twice() { cp "$HERE/examples/invoice-strict.composite.json" act.json; for s in 1 2; do finality sim act.json --runs 2000 --seed $s > /dev/null 2>&1; done; policy $RUNS; cp p.json said.json; wants 0 yes gates
  rm -rf .finality; for s in 1 1; do finality sim act.json --runs 2000 --seed $s > /dev/null 2>&1; done; wants 2 . gates; }
policy_wants_more_runs() { cp "$HERE/examples/invoice-strict.composite.json" act.json; finality sim act.json --runs 4000 > /dev/null 2>&1; policy; rm -rf .finality; finality sim act.json --runs 2000 > /dev/null 2>&1; wants '1|2' 4,?000 gates; }

# --- known failures
known() { sink; cp sink.py good; breaks; tests; policy; finality gate latest --policy p.json --baseline b.json --update-baseline --reason r --owner o --expires "${1:-2099-01-01}" > /dev/null 2>&1; rm -rf .finality; }
baseline_still_fails() { known; tests; wants 0 yes gates --baseline b.json; }
baseline_gets_better() { known; cp good sink.py; tests; wants 1 'update-baseline|no longer|holds' gates --baseline b.json; finality gate latest --policy p.json --baseline b.json --update-baseline > /dev/null; wants 0 yes gates --baseline b.json; }
baseline_gets_worse() { known; sed -i 's/^            if value != "EMPTY":/&\n                value = "COMMIT"/' sink.py; finality test sink "$S" --case cas-lost-to-abort timer-log-abort > "$LOGS/test" 2>&1; wants 1 timer-log-abort gates --baseline b.json; }
baseline_sink_no_longer_starts() { known; echo 'raise SystemExit(1)' > sink.py; tests; wants 2 . gates --baseline b.json; }
baseline_expired() { known; tests; wants 1 'accepted only until' gates --baseline b.json --today 2100-01-01; }
baseline_with_windows_line_ends() { known; sed -i 's/$/\r/' b.json; tests; wants 0 yes gates --baseline b.json; }
baseline_is_not_there() { known; tests; wants 65 c.json gates --baseline c.json; }

# --- runs that do not end by themselves
# With SLOW=N, the sink answers nothing after its first N starts, and ends when the harness does.
slow() { sed -i 's/^if __name__.*/if "SLOW" in os.environ:\n    with open(os.environ["LOGS"] + "\/starts", "a") as starts:\n        if starts.tell() >= int(os.environ["SLOW"]):\n            os.makedirs(os.environ["LOGS"] + "\/hangs", exist_ok=True); sys.stdin.read(); sys.exit()\n        starts.write(".")\n&/' sink.py; }
many() { finality test sink "$S" --case cas-lost-to-abort timer-log-empty timer-log-commit timer-log-abort --jobs 1 "$@"; }
still_running() { for p in /proc/[0-9]*; do [ "$(readlink $p/cwd)" = "$PWD" ] && basename "$(readlink $p/exe)"; done | grep python; }
starts_many() { SLOW=1 node "$FINALITY_COMMAND" test sink "$S" --case cas-lost-to-abort timer-log-empty timer-log-commit timer-log-abort --jobs 1 > killed.txt 2>&1 & started=$!; until [ -e "$LOGS/hangs" ] || ! kill -0 $started; do sleep 0.05; done; }
killed() { sink; slow; many > /dev/null 2>&1; policy; rm -rf .finality; starts_many; kill -9 $started; wait $started 2> /dev/null; wants 2 'killed|ended' gates; }
killed_and_resumed() { sink; slow; many > /dev/null 2>&1; policy; rm -rf .finality; starts_many; kill -9 $started; wait $started 2> /dev/null; wants 0 held many --resume; wants 0 yes gates; }
# It may have been killed in another environment than the one that holds, so only --resume or a hand takes it back.
killed_and_repeated() { sink; slow; many > /dev/null 2>&1; policy; rm -rf .finality; starts_many; kill -9 $started; wait $started 2> /dev/null; wants 0 held many; wants 2 '[-]-resume' gates; }
interrupted() { sink; slow; many > /dev/null 2>&1; policy; rm -rf .finality; starts_many; kill -INT $started; wait $started 2> /dev/null; wants 2 'interrupted|stopped' gates; wants 1 - still_running; }
out_of_time() { sink; slow; many > /dev/null 2>&1; policy; rm -rf .finality; SLOW=2 wants 2 'not judged' many --timeout 3; wants 2 . gates; }
out_of_time_with_a_violation() { sink; slow; many > /dev/null 2>&1; policy; rm -rf .finality; breaks; SLOW=3 wants 1 CEF-TIM many --timeout 10; wants 1 CEF-TIM gates; }
test_step_was_skipped() { before; wants '64|65' . gates; shopt -s nullglob; wants '64|65' . gates; shopt -u nullglob; wants '64|65' . gate latest; }
sink_not_installed() { before; rm sink.py; tests; wants 2 . gates; }
smaller_run_beside_the_whole() { sink; many > /dev/null 2>&1; policy; tests; wants 0 yes gates; }

# --- secrets
hides() { find . "$LOGS" -type f ! -name 'sink*' -exec cat {} + | grep hunter2; }
secret_in_a_url() { tests 'http://app:hunter2@127.0.0.1:9/rpc?token=hunter2&key=hunter2' --yes-sandbox; wants 1 - hides; }
secret_in_arguments() { sink; tests "$S --password=hunter2 --api-key hunter2 --token hunter2"; policy; wants 0 yes gates; wants 1 - hides; }
secret_in_a_setting() { sink; tests 'stdio:DB_PASSWORD=hunter2 python3 sink.py'; policy; wants 0 yes gates; wants 1 - hides; }
secret_in_last_words() { printf 'import sys\nsys.exit("cannot reach postgres://app:hunter2@db/x, password=hunter2")\n' > sink.py; tests; wants 1 - hides; }

# --- other evidence
two_roles_of_one_target() { finality test agent builtin:reference --case card > /dev/null; finality test delegator builtin:reference --case canceled > /dev/null; policy $RUNS; wants 0 yes gates
  rm -rf .finality; for c in canceled completed; do finality test delegator builtin:reference --case $c > /dev/null; done; wants 2 'conformance agent' gates; }
trace_from_standard_input() { cp "$HERE/examples/invoice-strict.composite.json" act.json; export FINALITY_JOB=1; finality sim act.json --trace 1 > t.trace.ndjson; finality check - < t.trace.ndjson > /dev/null 2>&1; policy; wants 0 yes gates; FINALITY_JOB=2 wants 2 . gates; }
document_changes_after_its_lint() { cp "$HERE/examples/invoice-strict.composite.json" act.json; finality lint act.json > /dev/null 2>&1; policy; wants 0 yes gates; sed -i 's/500/501/' act.json; echo >> act.json; echo ' ' >> act.json; wants 2 changed gates; }
comparison_where_a_case_no_longer_runs() { sink; many --events a.ndjson > /dev/null 2>&1; finality test sink "$S" $ONE --events b.ndjson > /dev/null 2>&1; wants 2 timer-log-empty finality runs diff a.ndjson b.ndjson; wants 0 . finality runs diff b.ndjson a.ndjson; }
report_of_a_killed_run_is_red() { before; tests; sed -i '$d' "$(record)"; wants 0 '<(error|failure)' finality report "$(record)" --format junit; }

all=$(sed -n 's/^\([a-z_]*\)() {.*/\1/p' "$0" | sed -n '/^one_of_three_databases_fails$/,$p' | grep -vx 'given\|fails_in\|services\|record\|shards\|whole\|unprivileged\|edit\|known\|slow\|many\|starts_many\|still_running\|hides')
ROOT=$(mktemp -d); chmod 755 "$ROOT"; trap 'rm -rf "$ROOT"' EXIT
export TMPDIR=$ROOT/tmp; mkdir -m 1777 "$TMPDIR"
count=0
for NAME in ${*:-$all}; do
  [[ " $EXCEPT " != *" $NAME "* ]] || continue
  [ $((count++ % ${PARTS:-1})) = "${PART:-0}" ] || continue
  export NAME LOGS="$ROOT/logs of $NAME"; mkdir -p "$ROOT/$NAME" "$LOGS"
  declare -F "$NAME" > /dev/null || { echo "UNKNOWN   $NAME"; continue; }
  [ -n "$WITHOUT_GIT" ] || { git init -q "$ROOT/$NAME"; printf '.finality*\n.venv\n__pycache__\n' > "$ROOT/$NAME/.gitignore"; }
  found=$(cd "$ROOT/$NAME" && $NAME 2> /dev/null)
  if [ -z "$found" ]; then echo "right     $NAME"; else echo "$found"; fi
  rm -rf "${ROOT:?}/$NAME" "$LOGS" "$TMPDIR"/finality-pending-*
done
