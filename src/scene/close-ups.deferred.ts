// The models of all close-ups.
import { closeUpOf } from './model/closeups/close-up.ts';

export default () => ({ closeUpOf });
