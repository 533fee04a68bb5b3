import type { Command } from 'commander'
import { commandUnder, type Common, type Context } from './context.ts'

const NOTE = `
The metrics cover calls, latencies, refusals, sessions and keys. They include
all services, even if each runs as a separate process. Prometheus can scrape
them at /metrics.`

export const addMetricsCommand = (program: Command, { printOutcome, instance }: Context): void => {
  commandUnder(program, 'metrics', 'Print metrics in the Prometheus format')
    .addHelpText('after', NOTE)
    .action(async (options: Common) => {
      const { showMetrics } = await import('../metrics.ts')
      printOutcome(await showMetrics(instance(options)), options)
    })
}
