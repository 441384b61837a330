// Whether `terrarium attach` serves this page. The ordinary page loads no other file of this
// folder.
export const attachTag = document.querySelector<HTMLMetaElement>('meta[name="terrarium-attach"]');
export const isAttached = attachTag !== null;
