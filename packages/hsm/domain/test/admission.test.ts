import test from 'ava'
import { admissionRefusal, type HsmAtStart, type ProgramStart } from '../src/admission.ts'

const hsm = (address: string, own: Partial<HsmAtStart> = {}): HsmAtStart => ({
  address,
  isReachable: true,
  mtlsLevel: 'none',
  certificate: 'missing',
  ...own,
})
const ENFORCING = { mtlsLevel: 'cluster' } as const
const SILENT = { isReachable: false }

/** The refusal in strict mode, and the leniencies that admit the program otherwise. */
const CASES: Readonly<Record<string, readonly [Partial<ProgramStart>, string | undefined, ...string[]]>> = {
  'settings without addresses follow the cluster': [{}, undefined],
  'one live address is enough': [{ addresses: ['gone', 'b'] }, undefined],
  'addresses of deleted HSMs are stale': [{ addresses: ['gone'] }, 'AddressesStale', 'stale-address'],
  "a silent HSM's address is stale": [
    { addresses: ['a'], hsms: [hsm('a', SILENT), hsm('b')] },
    'AddressesStale',
    'stale-address',
  ],
  'a running program reconnects with stale addresses': [{ addresses: ['gone'], isResumed: true }, undefined],
  'a start needs a reachable HSM': [{ hsms: [hsm('a', SILENT)] }, 'NoHsmReachable', 'start-without-hsm'],
  'the 900th program is admitted': [{ programs: 899 }, undefined],
  'the 901st program is refused': [{ programs: 900 }, 'TooManyPrograms', 'connection-quota'],
  'a trusted certificate is admitted': [{ hsms: [hsm('a', { ...ENFORCING, certificate: 'trusted' })] }, undefined],
  'an HSM that missed the enforcement admits a program without a certificate': [
    { hsms: [hsm('a', ENFORCING), hsm('b')] },
    undefined,
  ],
}

const startWith = (own: Partial<ProgramStart>): ProgramStart => ({
  addresses: [],
  hsms: [hsm('a'), hsm('b')],
  programs: 0,
  isResumed: false,
  ...own,
})

for (const [title, [own, refusal, ...leniencies]] of Object.entries(CASES)) {
  test(title, (t) => {
    t.is<unknown, unknown>(admissionRefusal(startWith(own), () => true)?._tag, refusal)
    const used: string[] = []
    t.is(
      admissionRefusal(startWith(own), (leniency) => used.push(leniency) < 0),
      undefined,
    )
    t.deepEqual(used, leniencies)
  })
}

test('no leniency admits a certificate that the HSMs refuse, even for a running program', (t) => {
  for (const certificate of ['missing', 'untrusted', 'expired', 'not-yet-valid'] as const) {
    const start = startWith({ hsms: [hsm('a', SILENT), hsm('b', { ...ENFORCING, certificate })], isResumed: true })
    t.deepEqual(
      admissionRefusal(start, () => false),
      { _tag: 'CertificateRefused', certificate },
    )
  }
})
