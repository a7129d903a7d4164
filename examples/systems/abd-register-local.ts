/** Wrong: each server goes by its own copy alone, so a read may miss a write that has returned. */
import { abdRegister } from './abd-register.ts';

export default abdRegister({ isLocal: true });
