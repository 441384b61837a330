// Finds the tag by which `terrarium attach` marks the page that it serves. The ordinary page loads
// no other file of this folder.

/** Null on the ordinary page. Its content is `AttachSettings`, as URI-encoded JSON. */
export const findAttachTag = (): HTMLMetaElement | null =>
  document.querySelector('meta[name="terrarium-attach"]');
