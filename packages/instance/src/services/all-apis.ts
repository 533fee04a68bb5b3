import type { ServiceApis } from '@hsmlab/operator-api'

/** Combines the APIs of the individual services. */
export const allApis = (each: ReadonlyArray<Partial<ServiceApis>>): ServiceApis => {
  const only = <Name extends keyof ServiceApis>(name: Name): ServiceApis[Name] => {
    const found = each.find((apis) => apis[name] !== undefined)?.[name]
    if (found === undefined) throw new Error(`no service in the list contributes ${name}`)
    return found
  }
  return {
    hsmNodes: each.flatMap(({ hsmNodes = [] }) => hsmNodes),
    controller: only('controller'),
    audit: only('audit'),
    region: only('region'),
    proxies: each.flatMap(({ proxies = [] }) => proxies),
  }
}
