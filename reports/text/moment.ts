/**
 * Formats times and durations for reports, without reading a clock or a time zone. A `calendar` time is in ms since 1970, and is shown in UTC.
 * A `counter` time counts from 0, as in a simulated run, and is shown in ms.
 */
import { countWithNoun, formatNumber } from '../characters.ts';

const [SECOND, MINUTE, HOUR, DAY] = [1_000, 60_000, 3_600_000, 86_400_000];

export interface ReportClock {
  /** The present time, for which the report is made. */
  readonly at: number;
  readonly clock: 'calendar' | 'counter';
}

/** `02:14:07`, with the date if it is another day than that of the reader; `1,500 ms` of a journal that counts from 0. */
export function timeText(ms: number, { at, clock }: ReportClock): string {
  if (clock === 'counter') return `${formatNumber(ms)} ms`;
  const isSameDay = Math.floor(ms / DAY) === Math.floor(at / DAY);
  const time = [(ms % DAY) / HOUR, (ms % HOUR) / MINUTE, (ms % MINUTE) / SECOND].map((each) =>
    padded(Math.floor(each)),
  );
  return `${isSameDay ? '' : `${dateText(ms)} `}${time.join(':')}`;
}

/** `2026-12-21`. The constants are those of the usual days-to-civil algorithm, whose eras have 400 years. */
export function dateText(ms: number): string {
  const days = Math.floor(ms / DAY) + 719_468;
  const era = Math.floor(days / 146_097);
  const dayOfEra = days - era * 146_097;
  const yearOfEra = Math.floor(
    (dayOfEra - Math.floor(dayOfEra / 1_460) + Math.floor(dayOfEra / 36_524) - Math.floor(dayOfEra / 146_096)) / 365,
  );
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const shifted = Math.floor((5 * dayOfYear + 2) / 153);
  const day = dayOfYear - Math.floor((153 * shifted + 2) / 5) + 1;
  const month = shifted < 10 ? shifted + 3 : shifted - 9;
  return `${yearOfEra + era * 400 + (month <= 2 ? 1 : 0)}-${padded(month)}-${padded(day)}`;
}

/** The time of the reader, in full. */
export const nowText = (clock: ReportClock): string =>
  clock.clock === 'calendar' ? `${dateText(clock.at)} ${timeText(clock.at, clock)} UTC` : timeText(clock.at, clock);

/** `47 min`, `3 h 5 min`, `12 days`. */
export function elapsedTimeText(ms: number, { clock }: Pick<ReportClock, 'clock'>): string {
  if (clock === 'counter') return `${formatNumber(ms)} ms`;
  if (ms < MINUTE) return `${Math.floor(ms / SECOND)} s`;
  if (ms < HOUR) return `${Math.floor(ms / MINUTE)} min`;
  const minutes = Math.floor((ms % HOUR) / MINUTE);
  if (ms < DAY) return `${Math.floor(ms / HOUR)} h${minutes === 0 ? '' : ` ${minutes} min`}`;
  const hours = Math.floor((ms % DAY) / HOUR);
  return `${countWithNoun(Math.floor(ms / DAY), 'day')}${hours === 0 || ms >= 7 * DAY ? '' : ` ${hours} h`}`;
}

/** `47 min ago`, `in 12 min`. */
export const relativeTimeText = (ms: number, clock: ReportClock): string =>
  ms <= clock.at ? `${elapsedTimeText(clock.at - ms, clock)} ago` : `in ${elapsedTimeText(ms - clock.at, clock)}`;

const padded = (number: number): string => String(number).padStart(2, '0');
