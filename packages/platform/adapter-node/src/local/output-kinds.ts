/**
 * Recognizes the files that hsmlab's commands write, by their first bytes. No list of written files is kept, because reports are moved,
 * cached and checked in. A pattern must also match the files of earlier releases.
 */
import { constants, gunzipSync } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import { readText } from '@hsmlab/user-files'

/** The first entry of a saved state, which is a tar archive with gzip. */
export const MANIFEST_NAME = 'hsmlab-state.json'

/** This much of a saved state has gzip's header and the name of the first entry. */
const GZIP_START_BYTES = 1024

type Recognizer = (text: string, bytes: Uint8Array) => boolean

const matching =
  (pattern: RegExp): Recognizer =>
  (text) =>
    pattern.test(text)

const page =
  (pattern: RegExp): Recognizer =>
  (text) =>
    text.startsWith('<!doctype html>') && text.includes('<p class="brand"><b>hsmlab<') && pattern.test(text)

const jsonWith =
  (...members: ReadonlyArray<string>): Recognizer =>
  (text) =>
    text.startsWith('{\n') && members.every((member) => text.includes(`\n  "${member}": `))

const isSavedState: Recognizer = (_text, bytes) => {
  try {
    const header = gunzipSync(bytes.subarray(0, GZIP_START_BYTES), { finishFlush: constants.Z_SYNC_FLUSH })
    return header.toString('latin1', 0, MANIFEST_NAME.length + 1) === `${MANIFEST_NAME}\0`
  } catch {
    return false
  }
}

/** Each kind with its name in a sentence. */
export const OUTPUT_KINDS = {
  'audit-page': ['an audit report', page(/<title>hsmlab: Audit report, /)],
  'key-page': ["a report of a key's history", page(/<title>hsmlab: The history of the key /)],
  'records-csv': ['a CSV file of audit records', matching(/^\ufeff"time \(UTC\)","HSM","record","user",/)],
  'actions-csv': ['a CSV file of actions', matching(/^\ufeff"time \(UTC\)","reference","kind","key",/)],
  cursor: [
    'a cursor file',
    (_text, bytes) =>
      E.exists((text: string) => /^\s*(?:c1\.\S+\s*)?$/.test(text))(readText(bytes, { mayBeEmpty: true })),
  ],
  bundle: ['a bundle', matching(/^\{\n {2}"format": "hsmlab-key-story\//)],
  sarif: ['a SARIF report', matching(/^\{\n {2}"\$schema": "[^"]*sarif[^]*?"driver": \{\s*"name": "hsmlab"/)],
  cyclonedx: [
    'a CycloneDX inventory',
    matching(/^\{\n[^[]*"bomFormat": "CycloneDX"[^[]*"tools": [^\]]*"name": "hsmlab"/),
  ],
  'log-keys': ['a list of log keys', matching(/^(?:hsmlab\/\S+\n)+$/)],
  'scenario-page': ["a scenario's HTML report", page(/<title>hsmlab: [^\s<]+: (?![^]*<h1>CloudHSM incidents<)/)],
  'scenario-json': ["a scenario's JSON report", jsonWith('version', 'verdict', 'subject', 'scenario')],
  'expanded-scenario': ['an expanded scenario', matching(/^# The faults that seed \d+ has chosen for /)],
  'incidents-page': ['an HTML report of incidents', page(/<h1>CloudHSM incidents</)],
  'incidents-json': ['a JSON report of incidents', jsonWith('command', 'deployment', 'incidents')],
  'search-page': ['a report of a search', page(/<title>hsmlab chaos explore: /)],
  'search-scenario': [
    'a scenario from a search',
    matching(/^(?:#.*\n|\n)*name: explore-\S+\ndescription: [^]*\n {4}do: explore\n/),
  ],
  junit: ['a JUnit report', matching(/^<\?xml[^>]*>\s*<testsuites name="hsmlab"/)],
  'profile-page': ["a profile's HTML report", page(/<title>hsmlab profile of /)],
  'profile-json': ["a profile's JSON report", jsonWith('version', 'verdict', 'command', 'exitCode')],
  'pkcs11-module': ['the PKCS#11 module', (text) => text.includes('\0') && text.includes('HSMLAB_')],
  'saved-state': ['a saved state', isSavedState],
} as const satisfies Readonly<Record<string, readonly [string, Recognizer]>>

export type OutputKind = keyof typeof OUTPUT_KINDS
