import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { followText } from '../support/page.ts'
import { filesUnder, read } from '../support/repository.ts'

test('the commands of the guide to users and keys work, up to a change with a quorum', async (t) => {
  await followText(t, await startInstance(t), 'users', read('docs/connect/users-and-keys.md'), {
    tools: ['openssl', 'jq'],
    checks: '$ ! cloudhsm-cli user create --username eve --role crypto-user --password password3',
  })
})

test('the commands of the troubleshooting page explain a failure', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  t.teardown(() => instance.hsmlab('down'))
  await followText(t, { ...instance, data: instance.folder }, 'trouble', read('docs/operate/troubleshooting.md'), {
    tools: ['pkcs11-tool'],
    failing: /^pkcs11-tool/,
  })
})

test('the table of defaults has every variable that the manual names for users', (t) => {
  const namesIn = (page: string) => read(page).match(/\bHSMLAB_(?!NATS_|KEY_)\w*[A-Z\d]\b/g) ?? []
  const listed = new Set(namesIn('docs/reference/defaults.md'))
  const named = filesUnder('docs')
    .filter((page) => /^docs\/(?!appendix|recipes).*\.md$/.test(page))
    .flatMap(namesIn)
  t.deepEqual(
    [...new Set(named)].filter((name) => !listed.has(name)),
    [],
  )
})
