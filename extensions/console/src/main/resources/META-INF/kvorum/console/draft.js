/** Protects typed text. A field with the class "draft" holds such text, and is read-only while it is being saved. */
import {ask} from './dialog.js';

const changedField = root => [...root.querySelectorAll('.draft')].find(field => field.value !== field.defaultValue);

export const hasUnsavedText = root => changedField(root) !== undefined;

/** Asks before an element with unsaved text is removed. @returns {Promise<boolean>} */
export async function mayDiscard(root) {
    const field = changedField(root);
    if (!field) {
        return true;
    }
    const question = field.readOnly
        ? {title: 'Leave during the save?', text: 'The save cannot be cancelled, and may still fail.', action: 'Leave'}
        : {title: 'Discard your changes?', text: 'The text that you typed is not saved.', action: 'Discard'};
    return ask({...question, danger: true});
}
