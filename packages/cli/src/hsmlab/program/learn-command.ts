import { Argument, type Command } from 'commander'
import * as E from 'fp-ts/lib/Either.js'
import { EXERCISES } from '@hsmlab/learn/exercises'
import { commandUnder, type Common, type Context } from './context.ts'

const RESPONSIBILITIES = 'responsibilities'

const NOTE = `
Without EXERCISE, the command lists all exercises and your progress. With
EXERCISE, it shows the steps and ticks them off as you do them, until all are
done or you press Ctrl-C. --json prints the progress once.

Exercises use the running instance. An exercise that needs a different cluster
starts one in a subfolder of the current folder, unless you give --data. An
exercise is refused if it needs a password that you have changed, or would
change a cluster that has keys. Ctrl-C heals the zones that its steps killed.

"hsmlab learn responsibilities" compares your duties and AWS's with CloudHSM,
with a KMS key store, and with KMS.`

export const addLearnCommand = (program: Command, context: Context): void => {
  const { printOutcome, end, data, print, colour, io } = context
  const names = [...EXERCISES.map(({ name }) => name), RESPONSIBILITIES]
  commandUnder(program, 'learn', 'Learn CloudHSM and KMS with guided exercises')
    .addArgument(new Argument('[EXERCISE]', 'the exercise to do').choices(names))
    .addHelpText('after', NOTE)
    .action(async (name: string | undefined, options: Common) => {
      const exercise = EXERCISES.find((each) => each.name === name)
      const { followExercise, listExercises, showExercise, showResponsibilities } = await import('../learn/learn.ts')
      if (name === RESPONSIBILITIES) return printOutcome(await showResponsibilities(data(options), colour), options)
      if (exercise === undefined) return printOutcome(await listExercises(data(options), colour), options)
      const { folderOf, startOwnInstance } = await import('../learn/own-instance.ts')
      const folder = options.data === undefined ? folderOf(exercise, data(options)) : data(options)
      if (options.json === true)
        return printOutcome(await showExercise(data(options), exercise, folder === data(options)), options)
      const started =
        options.data === undefined ? await startOwnInstance(exercise, folder, data(options), print) : E.right(undefined)
      if (E.isLeft(started)) return end(started, options)
      end(await followExercise(folder, exercise, { print, colour, onStop: io.onStopSignal }), options)
    })
}
