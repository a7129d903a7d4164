// On the core: all ids that it may choose are odd: a sinkId of 128 punctuation marks, reservation ids of 500 characters, keys with emoji, slashes and line ends.
import { build } from '../core.mjs';

export const createSink = build({
  ways: {
    name: 'odd ids \u{1F9FE}',
    sinkId: '~!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}'.padEnd(127, '%2F..') + '"',
    rid: (n, h) => `${n}\n\t/..%00?#&=\u{1F4B6}e\u0301 ${h.handleId}`.padEnd(500, '\u00df'),
    key: (h) => `\u{1F511} ${h.handleId}/\r\n"\\ \u2028`,
  },
});
