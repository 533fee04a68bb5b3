import type { Metric } from '../model.ts'

const textFault = (name: string, text: string | undefined): string | undefined => {
  if (text === undefined) return undefined
  if (/\P{ASCII}/u.test(text)) return `The value for parameter ${name} contains non-ASCII characters.`
  if (/\p{Cc}/u.test(text)) return `The value for parameter ${name} contains control characters.`
  return text.trim() === '' ? `The value for parameter ${name} must not be blank.` : undefined
}

/** Why the names of a metric are invalid ("Dimension", CloudWatch API Reference). `path` precedes the member in the message. */
export const nameFault = ({ Namespace, MetricName, Dimensions = [] }: Metric, path = ''): string | undefined =>
  [
    textFault('Namespace', Namespace),
    textFault(`${path}MetricName`, MetricName),
    ...Dimensions.map(({ Name, Value }, place) => {
      const at = `${path}Dimensions.member.${place + 1}`
      if (Name.startsWith(':')) return `The value for parameter ${at}.Name must not start with a colon.`
      return textFault(`${at}.Name`, Name) ?? textFault(`${at}.Value`, Value)
    }),
  ].find((fault) => fault !== undefined)
