import { join } from 'node:path'
import type { Output } from '@hsmlab/adapter-node/local'
import type { ReportPaths } from '@hsmlab/scenario'

/** The files that `hsmlab chaos run incidents` writes. */
export const incidentReports = (paths: ReportPaths): readonly [html: Output, json: Output, junit: Output] => {
  const inFolder = (ending: string): string => join(paths.reportFolder, `incidents.${ending}`)
  const { html = inFolder('html'), jsonReport = inFolder('json'), junit = inFolder('xml') } = paths
  return [
    [html, 'incidents-page'],
    [jsonReport, 'incidents-json'],
    [junit, 'junit'],
  ]
}
