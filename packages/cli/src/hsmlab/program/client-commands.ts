import type { Command } from 'commander'
import { namedPath, system } from '@hsmlab/adapter-node/local'
import type { Context } from './context.ts'

const NOTE = `
The folder has what AWS's packages install: cloudhsm-cli and the configure tools in bin, the PKCS#11 library,
the OpenSSL engine and the OpenSSL provider in lib, the JCE provider in java, settings in etc. It can be copied
into an image. Its commands need Node 26.14 there, or only /bin/sh after --with-node.
In /opt/cloudhsm, of this system or of an image, OpenSSL gets links to its engine and provider.
Files that you add or change stay, also with --remove.
On Windows the default folder needs an administrator's prompt, and its settings are in %ProgramData%\\Amazon\\CloudHSM.
Only that folder gets the key storage provider, which is copied to System32 and registered with Windows.
The OpenSSL engine and provider exist only for Linux.`

type InstallClient = Readonly<{ json?: true; prefix?: string; remove?: true; withNode?: true }>

/** Registers `install-client`. */
export const addClientCommands = (program: Command, { printOutcome }: Context): void => {
  program
    .command('install-client')
    .description("Install the client in place of AWS's packages")
    .option('--prefix <DIR>', `the folder [${system.awsClient.prefix}]`)
    .option('--with-node', 'also copy this Node and its licence, for an image without Node (Linux)')
    .option('--remove', 'remove what was installed')
    .option('--json', 'print JSON')
    .addHelpText('after', NOTE)
    .action(async (options: InstallClient) => {
      const prefix = namedPath(options.prefix ?? system.awsClient.prefix)
      // Imported lazily, so that other commands start quickly.
      const { installClient, removeClient } = await import('../client-tree/index.ts')
      printOutcome(
        await (options.remove === true ? removeClient(prefix) : installClient(prefix, options.withNode === true)),
        options,
      )
    })
}
