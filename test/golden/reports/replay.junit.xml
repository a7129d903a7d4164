<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="composite-finality replay" tests="2" failures="2" errors="0">
  <testsuite name="replay" tests="2" failures="2" errors="0" skipped="0">
    <properties>
      <property name="failure" value="NoSplit-0123456789"/>
      <property name="draft" value="published"/>
    </properties>
    <testcase classname="composite-finality.replay.published" name="NoSplit-0123456789 is fixed">
      <failure message="one part took effect, and the others can no longer follow: NoSplit is still violated: first at 410 ms: book drops its reservation; then at 905 ms: pay POSTS" type="violated">NoSplit is still violated: first at 410 ms: book drops its reservation; then at 905 ms: pay POSTS

FAIL  one part took effect, and the others can no longer follow  (NoSplit, CEF-JOI-01)
   2  book answers PREPARED
   3  coordinator receives pay's vote PREPARED
   4  coordinator receives book's vote PREPARED
   5  coordinator CAS COMMIT won
   6  coordinator crashed
   7  book timer reservation fires
   8  book reads nothing (log unreachable)
   9  book drops its reservation
  10  coordinator restarted
  11  coordinator declares COMMITTED
  12  coordinator sends COMMIT to pay
  13  pay POSTS
  Cause   likely: the children did not follow one decision
  Fix     let every child keep its reservation until it has read the decision in one linearizable log, and then follow
          it
  Seen    first at 410 ms: book drops its reservation
          then at 905 ms: pay POSTS
  Rule    NoSplit: No required child has posted while another required child has lost the reservation that it promised.
  Draft   published
  More    --verbose shows 1 more step
  Replay  finality replay NoSplit-0123456789 --draft published</failure>
    </testcase>
    <testcase classname="composite-finality.replay.published" name="NoSplit-0123456789 keeps T1">
      <failure message="the same schedule violates T1" type="violated">the same schedule violates T1</failure>
    </testcase>
  </testsuite>
</testsuites>
