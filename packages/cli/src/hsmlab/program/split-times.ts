/** Whether two arguments are the date and the time of day of a printed time, which was pasted without quotes. */
export const isSplitTime = (date = '', time = ''): boolean =>
  /^\d{4}-\d\d-\d\d$/.test(date) && /^\d\d:\d\d(?::[\d.]+)?$/.test(time)

const READERS = ['events', 'replay', 'audit']
const TAKES_TIME = /^--(?:at|from|to|since|until)$/

/** Joins such arguments after the options that take one time, also with a time zone after them. */
export const withJoinedTimes = (args: ReadonlyArray<string>): ReadonlyArray<string> => {
  const at = args.findIndex((each, index) => TAKES_TIME.test(each) && isSplitTime(args[index + 1], args[index + 2]))
  if (at < 0 || !READERS.includes(args[0] ?? '')) return args
  const end = at + (/^(?:UTC|GMT)(?:[+-][\d:]+)?$/.test(args[at + 3] ?? '') ? 4 : 3)
  return withJoinedTimes([...args.slice(0, at + 1), args.slice(at + 1, end).join(' '), ...args.slice(end)])
}
