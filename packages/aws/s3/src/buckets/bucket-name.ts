const NAME = /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/
const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/
const RESERVED = /^(xn--|sthree-|amzn-s3-demo-)|(-s3alias|--ol-s3|\.mrap|--x-s3|--table-s3)$/

/** "General purpose bucket naming rules" (Amazon S3 User Guide). */
export const isBucketName = (name: string): boolean =>
  NAME.test(name) && !name.includes('..') && !ADDRESS.test(name) && !RESERVED.test(name)
