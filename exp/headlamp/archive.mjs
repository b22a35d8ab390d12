// Usage: node archive.mjs FILE [VERSION]
//
// Packs the built plugin. The archive of `headlamp-plugin package` would unpack to a directory named
// "headlamp", lack the release's version and the license, and differ between two builds.

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { create } from 'tar';

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
const [file, version = manifest.version] = process.argv.slice(2);
manifest.version = version.replace(/^v/, '');

writeFileSync('dist/package.json', JSON.stringify(manifest, null, 2));
copyFileSync('../../LICENSE', 'dist/LICENSE');
mkdirSync(dirname(file), { recursive: true });
const options = {
  file,
  cwd: 'dist',
  prefix: manifest.name,
  gzip: true,
  portable: true,
  mtime: new Date('2026-01-01'),
};
await create(options, ['LICENSE', 'main.js', 'package.json']);
console.log(`Wrote ${file}`);
