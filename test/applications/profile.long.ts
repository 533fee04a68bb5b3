import { readFile, writeFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { Profile } from '@hsmlab/profile'
import { privateHome } from '../own-program/private-home.ts'
import { freePorts } from '../support/free-ports.ts'
import { root } from '../support/repository.ts'
import { APPLICATIONS, hasTools } from '../support/tools.ts'

/** Profiles real programs. The folder `searched` has their commands. */

/** Runs shell lines under a profile. `$P` runs the script of `program`, whose setup is not profiled. */
const profileOf = async (
  t: ExecutionContext,
  lines: string,
  program?: string,
  files: Readonly<Record<string, string>> = {},
  ...options: ReadonlyArray<string>
) => {
  const home = await privateHome(t, {
    PATH: [APPLICATIONS, process.env['PATH'], '/usr/sbin'].join(delimiter),
    PORT: String((await freePorts(1))[0]),
    P: `sh ${join(root, `test/applications/searched/${program}.sh`)}`,
  })
  for (const [name, text] of Object.entries(files)) await writeFile(home.file(name), text)
  const setup = await home.hsmlab(
    'run',
    '--',
    'sh',
    '-c',
    `${program === undefined ? '' : '$P setup && '}hsmlab save ready.hsmlab`,
  )
  t.is(setup.status, 0, setup.text)
  const result = await home.hsmlab('run', '--profile', ...options, '--from', 'ready.hsmlab', '--', 'sh', '-c', lines)
  t.is(result.status, 0, result.text)
  t.log(result.stderr)
  const profile = JSON.parse(await readFile(home.file('hsmlab-reports/profile.json'), 'utf8')) as Profile
  if (profile.verdict === 'not-recorded') throw new Error(profile.reason)
  return { ...profile, found: profile.warnings.map(({ rule, subject }) => `${rule} ${subject}`) }
}

test.serial(
  'pkcs11-tool gets warnings for a key without --private, and for a process for each signature',
  async (t) => {
    if (!hasTools(t, 'pkcs11-tool', 'libhsmlab_pkcs11.so')) return
    const tool = 'pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" --login --pin user1:password1 --id 01'
    const generate = `${tool} --keypairgen --key-type EC:prime256v1 --usage-sign`
    const sign = `echo order | ${tool} --sign -m ECDSA-SHA256 -o /dev/null`
    t.deepEqual((await profileOf(t, `${generate} --private && ${sign}`)).found, [])
    const lines = `${generate} && for each in $(seq 12); do ${sign}; done`
    t.deepEqual((await profileOf(t, lines, undefined, {}, '--allow-rule', 'non-private-key')).found, [
      'not-strict non-private-key',
      'repeated-search pkcs11-tool',
      'repeated-login pkcs11-tool',
    ])
  },
)

test.serial('nginx signs 30 handshakes without a warning', async (t) => {
  if (!hasTools(t, 'nginx', 'curl', 'openssl', 'openssl pkcs11 engine', 'pkcs11-tool', 'libhsmlab_pkcs11.so')) return
  const lines = `$P job & until $P request; do kill -0 $! || exit; sleep 0.2; done 2>/dev/null
    for each in $(seq 29); do $P request || exit; done; kill $!; wait`
  t.like(await profileOf(t, lines, 'nginx-engine'), {
    verdict: 'no-warnings',
    programs: [{ program: 'nginx', operations: 30 }],
  })
})

test.serial('jarsigner signs without a warning', async (t) => {
  if (!hasTools(t, 'jarsigner', 'keytool', 'openssl', 'libhsmlab_pkcs11.so')) return
  t.like(await profileOf(t, '$P job && $P check', 'jarsigner'), {
    verdict: 'no-warnings',
    programs: [{ program: 'jarsigner', operations: 1 }],
  })
})

const JCE_PROGRAM = `
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import javax.crypto.*;

public class Habits {
  public static void main(String[] arguments) throws Exception {
    new CloudHsmProvider();
    CloudHsmProvider provider = new CloudHsmProvider();
    provider.login(null, callbacks -> ((javax.security.auth.callback.PasswordCallback) callbacks[0]).setPassword("user1:password1".toCharArray()));
    KeyGenerator generator = KeyGenerator.getInstance("AES", provider);
    generator.init(256);
    for (int i = 0; i < 30; i++) {
      Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding", provider);
      cipher.init(Cipher.ENCRYPT_MODE, generator.generateKey());
      cipher.update(new byte[64]);
      cipher.doFinal(new byte[64]);
    }
    new ProcessBuilder("hsmlab", "chaos", "lose-sessions").start().waitFor();
    try {
      generator.generateKey();
    } catch (RuntimeException lost) {
      generator.generateKey();
    }
  }
}`

test.serial(
  'a JCE program gets warnings for its session keys, a second provider and a repeated explicit login',
  async (t) => {
    if (!hasTools(t, 'java', 'cloudhsm-jce.jar')) return
    const { found, programs } = await profileOf(
      t,
      'hsmlab install-client --prefix client && java -cp "client/java/*" Habits.java',
      undefined,
      { 'Habits.java': JCE_PROGRAM },
      '--no-strict',
    )
    t.deepEqual(found, ['not-strict second-provider', 'not-strict explicit-login', 'session-key-leak java'])
    t.like(programs, [{ program: 'java', operations: 30 }])
  },
)
