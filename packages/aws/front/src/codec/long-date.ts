import type { Micros } from '../service-model.ts'
import { writeTimestamp } from './timestamps.ts'

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
const FORM = /^(\d+)-(\d\d)-(\d\d)T(\d\d):(\d\d:\d\d)/

/** The date format within CloudTrail's request parameters and response elements: `Oct 14, 2021, 5:39:50 PM`. */
export const longDate = (at: Micros): string => {
  const [, year = '', month = '', day = '', hour = '', rest = ''] =
    FORM.exec(String(writeTimestamp(at, 'iso8601'))) ?? []
  const hours = Number(hour)
  return `${MONTHS[Number(month) - 1] ?? ''} ${Number(day)}, ${year}, ${hours % 12 || 12}:${rest} ${hours < 12 ? 'AM' : 'PM'}`
}
