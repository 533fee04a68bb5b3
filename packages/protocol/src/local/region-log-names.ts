/**
 * The logs of the region's services. Each has a folder of its name in the data folder. `databases` is the log of RDS and Redshift,
 * and `cloudtrail-events` holds the records of AWS calls.
 */
export const LOGS_OF_REGION = ['kms', 's3', 'ebs', 'databases', 'cloudtrail', 'cloudtrail-events'] as const
export type LogOfRegion = (typeof LOGS_OF_REGION)[number]
