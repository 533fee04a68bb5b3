import { type Command, InvalidArgumentError } from 'commander'
import { commandUnder, type Common, type Context, textArgument } from './context.ts'

const volumeArgument = textArgument(/^vol-[\da-f]{8,17}$/, 'A volume id, such as vol-0123456789abcdef0.')

const UNITS: Readonly<Record<string, number>> = { '': 1, K: 1024, M: 1024 ** 2, G: 1024 ** 3 }

/** Reads `4096`, `512K`, `8M` or `1G` as a number of bytes. */
const bytesArgument = (text: string): number => {
  const [, amount = '', unit = ''] = /^(\d{1,15})([KMG]?)$/.exec(text) ?? []
  const bytes = amount === '' ? Number.NaN : Number(amount) * (UNITS[unit] ?? Number.NaN)
  if (Number.isSafeInteger(bytes)) return bytes
  throw new InvalidArgumentError('A number of bytes, such as 4096, 512K, 8M or 1G.')
}

const NOTE = `
These commands act as the EC2 instance to which the volume is attached, so that
instance must be running. Unwritten parts of a volume read as zeros.

Examples:
  hsmlab volume write vol-0123456789abcdef0 <disk.img
  hsmlab volume read vol-0123456789abcdef0 --offset 1M --length 4096 | xxd`

type OffsetOptions = Common & Readonly<{ offset: number }>

/** Registers `volume read` and `volume write`. */
export const addVolumeCommands = (program: Command, { io, instance, printOutcome, end }: Context): void => {
  const volume = program
    .command('volume')
    .description('Read and write the contents of an EBS volume')
    .addHelpText('after', NOTE)
  const on = (name: string, summary: string): Command =>
    commandUnder(volume, name, summary)
      .argument('<VOLUME>', 'the id of the volume', volumeArgument)
      .option('--offset <BYTES>', 'position of the first byte, such as 4096, 512K, 8M or 1G', bytesArgument, 0)

  on('read', 'Copy a volume to standard output; --json prints Base64')
    .option('--length <BYTES>', 'number of bytes [up to the end of the volume]', bytesArgument)
    .action(async (volumeId: string, options: OffsetOptions & Readonly<{ length?: number }>) => {
      const { readVolume, readVolumeJson } = await import('../volume.ts')
      const { offset, length } = options
      if (options.json === true)
        printOutcome(await readVolumeJson(instance(options), { volumeId, offset }, length), options)
      else end(await readVolume(instance(options), { volumeId, offset }, length, io.output), options)
    })
  on('write', 'Copy standard input to a volume').action(async (volumeId: string, options: OffsetOptions) => {
    const { writeVolume } = await import('../volume.ts')
    printOutcome(await writeVolume(instance(options), { volumeId, offset: options.offset }, io.input()), options)
  })
}
