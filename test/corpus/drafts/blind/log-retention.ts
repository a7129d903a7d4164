/** The log deletes a record after a retention time, whether or not every child has finished. It needs `--allow collect`. */
import { defineDraft } from 'composite-finality';

export default defineDraft({ extends: 'reference', switches: { log_gc: 'forget' } });
