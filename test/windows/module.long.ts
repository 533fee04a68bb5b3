import test from 'ava'
import { moduleContract, windowsBuild } from '@hsmlab/pkcs11-module/contract'
import { closeWine } from '@hsmlab/ports/wine'
import { requireTool } from '../support/tools.ts'

/** The PKCS#11 module as a DLL, under Wine. Its programs are compiled with NSS's header. */

const build = windowsBuild((t) => requireTool(t, 'Node for Windows'))

test.after.always(closeWine)

moduleContract(build)
