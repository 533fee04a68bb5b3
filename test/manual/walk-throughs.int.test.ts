import test, { type ExecutionContext } from 'ava'
import { makeHome, startInstance } from '../support/instance.ts'
import { followSection, followText, type PageOptions } from '../support/page.ts'
import { read } from '../support/repository.ts'
import { findTool } from '../support/tools.ts'

/** Types the pages that start their own instance, in an empty folder. */
const follow = async (t: ExecutionContext, page: string, options: PageOptions): Promise<boolean> =>
  followText(t, { data: (await makeHome(t)).folder, env: process.env }, 'page', read(page), options)

test('the settings file of the reference chooses the data folder and the Region', async (t) => {
  await follow(t, 'docs/reference/README.md', {
    preparation: "trap 'hsmlab down' EXIT",
    checks: '$ test -d .hsmlab-test && ! test -e .hsmlab',
  })
})

test('a rule of AWS refuses a key that is not private, and the corrected command succeeds', async (t) => {
  await follow(t, 'docs/differences/README.md', { tools: ['pkcs11-tool'] })
})

test('the Python program signs through PyKCS11', async (t) => {
  await follow(t, 'docs/connect/pkcs11.md', {
    tools: ['pytest with PyKCS11'],
    preparation: `mkdir bin && ln -s '${findTool('pytest with PyKCS11')}' bin/python3 && PATH=$PWD/bin:$PATH`,
    upTo: 'Code that ships: pkcs11js',
  })
})

test('the proofs of the audit pass for a log that has grown, and fail for a changed checkpoint', async (t) => {
  const loop = /^\$ \(for old[^]*?done\)/m.exec(read('docs/audit/verify.md'))?.[0] ?? ''
  await followSection(t, await startInstance(t), 'docs/audit/verify.md', 'Proofs', {
    checks: `$ hsmlab backup create\n${loop}
$ sed -i '3y/ABCDEFGHIJKLMNOPQRSTUVWXYZ/BCDEFGHIJKLMNOPQRSTUVWXYZA/' monday/controller/checkpoint
${loop.replace('$ ', '$ ! ')}`,
  })
})
