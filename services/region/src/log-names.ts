/**
 * The names of all logs of the Region. Each has a folder of its name in the data folder. A test compares them with `SERVICES`, whose folds
 * the light commands must not load.
 */
export const REGION_LOGS: ReadonlyArray<string> = [
  'kms',
  's3',
  'ebs',
  'cloudtrail',
  'cloudtrail-events',
  'databases',
  'iam',
  'log-groups',
  'cloudwatch',
]
