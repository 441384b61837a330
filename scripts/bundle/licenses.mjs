// Collects the license texts of the packages in a bundle. The bundlers report which files they
// read, so there is no list to maintain by hand.
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** The folder of the package that a file belongs to. Undefined for our own files. */
function packageFolderOf(path) {
  return /node_modules\/(?:.*\/node_modules\/)?(@[^/]+\/)?[^/]+/.exec(
    path.replaceAll('\\', '/'),
  )?.[0];
}

const licenseFile = /^(licen[cs]e|copying|notice|third-?party-?notices)/i;

/**
 * Some packages declare a standard license but don't ship its text. These files supply the terms.
 */
const standardTerms = { MIT: 'node_modules/react/LICENSE', ISC: 'node_modules/yaml/LICENSE' };

function printStandardLicense(license, author) {
  const [terms] = /^Permission [^]*/m.exec(readFileSync(standardTerms[license], 'utf8'));
  return `The package has no licence file. It names the ${license} licence.\n\nCopyright (c) ${author}\n\n${terms.trim()}`;
}

/** Throws if we have no license text to include for the package. */
function printPackage(folder) {
  const manifest = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
  // Old packages have a `licenses` array instead.
  const { name, version, author, license = manifest.licenses?.[0]?.type } = manifest;
  const files = [folder, `${folder}/dist`].flatMap((each) =>
    existsSync(each)
      ? readdirSync(each)
          .filter((file) => licenseFile.test(file))
          .map((file) => `${each}/${file}`)
      : [],
  );
  const texts = files.map((file) => readFileSync(file, 'utf8').trim());
  if (texts.length === 0 && license in standardTerms)
    texts.push(printStandardLicense(license, author?.name || author || `the authors of ${name}`));
  if (texts.length === 0) throw new Error(`${name} is bundled, and has no licence file`);
  return [`==== ${name} ${version} (${license}) ====`, ...texts].join('\n\n');
}

/** The text of `licenses.txt`: our own notice and license, then those of the files' packages. */
export function printLicenses(bundledFiles) {
  // The API's field names and descriptions are generated from this package.
  const files = [...bundledFiles, 'node_modules/@kubernetes/client-node'];
  const folders = new Set(files.flatMap((file) => packageFolderOf(file) ?? []));
  const own = ['NOTICE', 'LICENSE'].map((file) => readFileSync(file, 'utf8').trim());
  return `${[...own, ...new Set([...folders].sort().map(printPackage))].join('\n\n\n')}\n`;
}
