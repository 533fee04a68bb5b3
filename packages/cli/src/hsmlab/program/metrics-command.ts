import type { Command } from 'commander'
import { commandUnder, type Common, type Context } from './context.ts'

const NOTE = `
These are the metrics of all services, also where each is a process of its own. Prometheus reads them at /metrics.`

export const addMetricsCommand = (program: Command, { printOutcome, product }: Context): void => {
  commandUnder(program, 'metrics', 'Print calls, latencies, refusals, sessions and keys in the format of Prometheus')
    .addHelpText('after', NOTE)
    .action(async (options: Common) => {
      const { showMetrics } = await import('../metrics.ts')
      printOutcome(await showMetrics(product(options)), options)
    })
}
