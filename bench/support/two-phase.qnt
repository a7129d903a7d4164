// examples/systems/two-phase.ts with three managers, for `npm run bench -- simulator`.
module twoPhase {
  pure val MANAGERS = Set(1, 2, 3)
  var manager: int -> str
  var coordinator: str
  var sent: Set[int]
  var heard: Set[int]

  action init = all { manager' = MANAGERS.mapBy(_ => "working"), coordinator' = "collecting", sent' = Set(), heard' = Set() }
  action become(m, state, sends) = all { manager' = manager.set(m, state), sent' = sends, coordinator' = coordinator, heard' = heard }
  action collect(state, hears) = all { coordinator == "collecting", coordinator' = state, heard' = hears, manager' = manager, sent' = sent }

  action step = {
    nondet m = MANAGERS.oneOf()
    any {
      all { manager.get(m) == "working", become(m, "prepared", sent.union(Set(m))) },
      all { manager.get(m) == "working", become(m, "aborted", sent) },
      all { coordinator != "collecting", become(m, coordinator, sent) },
      all { sent.contains(m), collect("collecting", heard.union(Set(m))) },
      all { heard == MANAGERS, collect("committed", heard) },
      collect("aborted", heard),
    }
  }

  val agree = not(MANAGERS.exists(m => manager.get(m) == "committed") and MANAGERS.exists(m => manager.get(m) == "aborted"))
}
