<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="composite-finality trace" tests="8" failures="1" errors="2">
  <testsuite name="trace" tests="8" failures="1" errors="2" skipped="2">
    <properties>
      <property name="trace" value="log/payments.trace.ndjson"/>
      <property name="lines" value="1204"/>
    </properties>
    <testcase classname="composite-finality.trace.log/payments_trace_ndjson" name="NoSplit of C-1">
      <failure message="one part took effect, and the others can no longer follow: violated in 17 places, first at seq 118: first at 410 ms: book drops its reservation; then at 905 ms: pay POSTS" type="violated">violated in 17 places, first at seq 118: first at 410 ms: book drops its reservation; then at 905 ms: pay POSTS

FAIL  one part took effect, and the others can no longer follow  (NoSplit, CEF-CMP-14)
  Cause   likely: the children did not follow one decision
  Fix     let every child keep its reservation until it has read the decision in one linearizable log, and then follow
          it
  Seen    first at 410 ms: book drops its reservation
          then at 905 ms: pay POSTS
  Rule    NoSplit: No split.
  Trace   log/payments.trace.ndjson, composite C-1, seq 118
  Replay  finality check log/payments.trace.ndjson</failure>
    </testcase>
    <testcase classname="composite-finality.trace.log/payments_trace_ndjson" name="T1 of C-1"/>
    <testcase classname="composite-finality.trace.log/payments_trace_ndjson" name="I1 of C-1">
      <skipped message="violated, but not required: violated in 2 places, first at seq 40: then at 1 ms: pay POSTS" type="violated">violated, but not required: violated in 2 places, first at seq 40: then at 1 ms: pay POSTS

FAIL  a payment was made although the transaction was not known to be committed  (I1, CEF-THM-I1)
  Cause   likely: it posted without having read COMMIT
  Fix     post only after you have read COMMIT in the log yourself
  Seen    then at 1 ms: pay POSTS
  Rule    I1: Read COMMIT first.
  Trace   log/payments.trace.ndjson, composite C-1, seq 40
  Replay  finality check log/payments.trace.ndjson</skipped>
    </testcase>
    <testcase classname="composite-finality.trace.log/payments_trace_ndjson" name="A3 of C-1">
      <error message="exercised 12 times, 1 needed" type="not exercised">exercised 12 times, 1 needed</error>
    </testcase>
    <testcase classname="composite-finality.trace.log/payments_trace_ndjson" name="RCPT of C-1">
      <skipped message="not exercised, but not required: exercised 0 times, 1 needed" type="not exercised">not exercised, but not required: exercised 0 times, 1 needed</skipped>
    </testcase>
    <testcase classname="composite-finality.trace.log/payments_trace_ndjson" name="T2 of C-1">
      <error message="what was seen in 41 places allows both verdicts" type="not judged">what was seen in 41 places allows both verdicts</error>
    </testcase>
    <testcase classname="composite-finality.trace.log/payments_trace_ndjson" name="T1 of C-2"/>
    <testcase classname="composite-finality.trace.log/payments_trace_ndjson" name="T1 of 20,000 more composites, held"/>
  </testsuite>
</testsuites>
