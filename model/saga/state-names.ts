/**
 * The names of the states of a saga's four machines, nested as in their charts. They serve only as types: when a draft
 * file edits a chart, the editor completes these names and the compiler rejects others. A test compares this list with
 * the charts in `extras/sagas/model/`.
 */
export const SAGA_STATE_NAMES = {
  /** The saga as a whole. */
  orchestrator: {
    asked_for: {}, // The saga has not started.
    // In `going_on`, one step waits for the owner while the other inverses proceed. In `escalated`, all of them wait.
    open: { forward: {}, querying_holds: {}, compensating: {}, going_on: {}, escalated: {} },
    success: {},
    compensated: {},
    partially_resolved: {},
    handed_over: {}, // An inverse has bounced after the end, so the owner takes over.
  },
  /** What the orchestrator knows about one step. */
  journal: {
    planned: {},
    intended: {},
    called: {},
    // The effect is unknown: its status was not asked for yet, the answer was unclear, or the call is permanently over.
    unknown: { unasked: {}, unclear: {}, ended: {} },
    doubtful: {}, // Only a faulty orchestrator comes here, to reverse a step whose effect is unknown.
    in_part: { found: {}, left: {} }, // The step has failed, and has left a part of its effect.
    done: {},
    hold: { queried: {}, confirmed: {}, unconfirmed: {} }, // After the last step, the provider is asked for the hold.
    failed: {},
    inverse: { intended: {}, called: {}, answered: {} },
    reversed: { confirmed: {}, bouncing: {} }, // In `bouncing`, the confirmed inverse will be taken back.
    bounced: {},
    stuck: {}, // The inverse has failed.
    irreversible: {}, // The step has no inverse, so it waits for the owner.
    never_resolved: {}, // The orchestrator has given up asking whether the step took effect.
    accepted: {}, // The owner has accepted what remains.
  },
  /** What has really happened to one step. */
  provider: {
    idle: {},
    running: {},
    error_stored: {}, // Every call under the key gets the same error.
    committed: {},
    moved_on: {}, // The target has changed, so the inverse does not apply any more.
    committed_twice: {},
    reversed_once_of_two: {},
    reversing: {},
    reversed: {},
    reversed_twice: {},
    refused: {}, // The step has had no effect, and every further call fails.
    without_effect: {}, // A remote task has ended, and nothing has come of it.
    reversed_nothing: {}, // An inverse was carried out for a step that had no effect.
  },
  /** The person who decides about a failed inverse, and may have it tried again once. */
  owner: { has_tried_nothing: {}, has_tried_again: {} },
} as const;
