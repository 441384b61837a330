// Importing this gives a test or a script every translation, straight from locales/.
import { addCatalog } from '#text/catalogs.ts';
import { readEntries, toCatalog, translatedLanguages } from '../../scripts/texts/po-file.ts';

for (const language of translatedLanguages) addCatalog(language, toCatalog(readEntries(language)));
