/**
 * Turns a composite document into the act for a simulation. The real digests and signatures are checked here, once. The document's `join_rule` says
 * which children must post: ALL_REQUIRED, those and then the optional ones (ALL_THEN_OPTIONAL), k of them (QUORUM), or any number (BEST_EFFORT).
 */
import { type CompositeDocument, joinRuleOf } from '../../model/composite/composite-document.ts';
import { verificationOfChildren, verificationOfCoordinator } from '../../model/composite/document-verification.ts';
import type { SwitchValue } from '../../model/composite/switches.ts';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import type { Act } from './act.ts';

type Child = CompositeDocument['children'][number];

/** These are the specification's error codes for a handle that is invalid, and for one that is expired or revoked. */
const INVALID_HANDLE = 'EF-040' as const;
const EXPIRED_HANDLE = 'EF-041' as const;

const isStrict = (document: CompositeDocument): boolean => document.claim.profile === 'ef-composite-strict';

/**
 * The profile that a document claims. Mitigation has a log only if the document names one that can decide, and that the
 * coordinator and every required child can reach (CEF-PRF-07, CEF-LOG-07, AMB-34). `mitigation_cdl` is mitigation with a decision log, and
 * `mitigation_nocdl` is without one.
 */
export function profileOf(document: CompositeDocument): SwitchValue<'profile'> {
  if (isStrict(document)) return 'strict';
  const { log } = document;
  if (log === undefined || !(log.durable && log.linearizable && log.write_once)) return 'mitigation_nocdl';
  const parties = [
    document.coordinator.coordinator_id,
    ...requiredChildrenOf(document).map(({ child_id }) => child_id),
  ];
  return parties.every((party) => log.access.includes(party)) ? 'mitigation_cdl' : 'mitigation_nocdl';
}

/** Returns the required children. Under QUORUM(k) and BEST_EFFORT all children count as required, because any child may be missing (AMB-11). */
function requiredChildrenOf(document: CompositeDocument): readonly Child[] {
  const { kind } = joinRuleOf(document);
  const areAllRequired = kind === 'QUORUM' || kind === 'BEST_EFFORT';
  return document.children.filter(({ required }) => areAllRequired || required);
}

/**
 * Returns the act of a composite. Handles are verified at the document's `issued_at`, when virtual time begins. The children are sorted as
 * `actSchema` demands: the required ones that can prepare, then those that cannot, and then the optional ones.
 */
export function actOfDocument(document: CompositeDocument): Parsed<Act> {
  const { kind } = joinRuleOf(document);
  const required = requiredChildrenOf(document);
  if (required.length === 0)
    return refused('/children', 'no child is required', 'mark the children that must take effect');
  if (isStrict(document)) {
    if (kind === 'QUORUM' || kind === 'BEST_EFFORT') {
      const remedy = 'claim ef-composite-mitigation, or use ALL_REQUIRED';
      return refused('/join_rule', `${document.join_rule} is not simulated under a strict claim`, remedy);
    }
    const unable = document.children.findIndex(({ required, sink }) => required && sink.no_prepare);
    if (unable >= 0) {
      const remedy = 'claim ef-composite-mitigation; what such a sink does to a strict composite is draft M-08';
      return refused(
        `/children/${unable}/sink/no_prepare`,
        'a sink that cannot prepare is not simulated under a strict claim',
        remedy,
      );
    }
  }
  const preparing = required.filter(({ sink }) => !sink.no_prepare);
  if (preparing.length === 0) {
    const remedy = 'simulate a composite in which at least one required sink can';
    return refused('/children', 'no required sink can prepare, so nothing is decided before it happens', remedy);
  }
  /** The coordinator runs optional children only under ALL_THEN_OPTIONAL (AMB-10). */
  const optional = kind === 'ALL_THEN_OPTIONAL' ? document.children.filter((child) => !child.required) : [];
  const verdicts = new Map(
    verificationOfChildren(document, document.issued_at).map((each) => [each.childId, each.verification]),
  );
  const childOfAct = (isRequired: boolean) => (child: Child) => ({
    child: child.child_id,
    ...(child.handle === undefined ? {} : { handle: child.handle.handleId }),
    ttlMs: child.ttl_ms,
    ...(child.sink.provider_expiry_ms === undefined ? {} : { providerExpiryMs: child.sink.provider_expiry_ms }),
    required: isRequired,
    ...(isRequired && child.sink.no_prepare ? { noPrepare: true } : {}),
    verification: verdicts.get(child.child_id) ?? INVALID_HANDLE,
  });
  const asRequired = childOfAct(true);
  const asOptional = childOfAct(false);
  return parsed({
    compositeId: document.candidate_act_id,
    joinRule: document.join_rule,
    children: [
      ...preparing.map(asRequired),
      ...required.filter(({ sink }) => sink.no_prepare).map(asRequired),
      ...optional.map(asOptional),
    ],
    deadlineMs: document.deadline_ms,
    // A document without a composite handle runs like one whose handle has expired.
    compositeHandle: verificationOfCoordinator(document, document.issued_at)?.verification ?? EXPIRED_HANDLE,
  });
}
