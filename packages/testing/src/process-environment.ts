/**
 * Points the AWS clients of this process at a cluster.
 *
 * A client of the SDK reads the environment at its first call, so the variables also reach a client that already exists. Version 2 and early
 * releases of version 3 ignore `AWS_ENDPOINT_URL`, however, and a client keeps the endpoint of its first call. Their signed requests to
 * AWS's hosts are therefore redirected, if the variables send that service to the cluster.
 */

import http from 'node:http'
import https from 'node:https'
import { syncBuiltinESMExports } from 'node:module'
import { SERVICE_ENDPOINTS } from '@hsmlab/instance'

/** `changes`: an empty value unsets the variable. */
export type Route = Readonly<{ endpoint: string; changes: Readonly<Record<string, string>> }>

const AWS_HOST = /\.(?:amazonaws\.com(?:\.cn)?|api\.aws)$/

/** The services whose names in a signature differ from those in the AWS CLI. */
const SIGNING_NAMES: Readonly<Record<string, string>> = { cloudhsm: 'cloudhsmv2', monitoring: 'cloudwatch' }

const isFor = (endpoint: string, { host, hostname = host, headers = {} }: https.RequestOptions): boolean => {
  if (!AWS_HOST.test(hostname ?? '')) return false
  const [, authorization] = Object.entries(headers).find(([name]) => name.toLowerCase() === 'authorization') ?? []
  const [, signed = ''] = /\/([\w-]+)\/aws4_request/.exec(String(authorization)) ?? []
  const [, variable] =
    Object.entries(SERVICE_ENDPOINTS).find(([name]) => name === (SIGNING_NAMES[signed] ?? signed)) ?? []
  return variable !== undefined && (process.env[variable] || process.env['AWS_ENDPOINT_URL']) === endpoint
}

const redirectRequests = (endpoint: string): (() => void) => {
  const { request: original } = https
  const { hostname, port } = new URL(endpoint)
  const target = { protocol: 'http:', hostname: hostname.replaceAll(/[[\]]/g, ''), port, agent: false }
  const redirecting = (options: unknown, ...rest: ReadonlyArray<unknown>): http.ClientRequest =>
    (typeof options === 'object' && options !== null && isFor(endpoint, options)
      ? Reflect.apply(http.request, http, [{ ...options, ...target }, ...rest])
      : Reflect.apply(original, https, [options, ...rest])) as http.ClientRequest
  https.request = redirecting
  syncBuiltinESMExports()
  return () => {
    // A mocking library may have wrapped the function since. Without the variables, ours then passes everything on.
    if (https.request === redirecting) https.request = original
    syncBuiltinESMExports()
  }
}

const setVariable = (name: string, value: string | undefined): void => {
  if (value === undefined) Reflect.deleteProperty(process.env, name)
  else process.env[name] = value
}

let current: Readonly<{ route: Route; undo: () => void }> | undefined

/** Restores the environment, if this route is in use. */
export const leaveRoute = (route: Route): void => {
  if (current?.route !== route) return
  current.undo()
  current = undefined
}

/** Applies a route in the place of any other. */
export const enterRoute = (route: Route): void => {
  if (current?.route === route) return
  current?.undo()
  const before = Object.keys(route.changes).map((name) => [name, process.env[name]] as const)
  for (const [name, value] of Object.entries(route.changes)) setVariable(name, value || undefined)
  const stopRedirecting = redirectRequests(route.endpoint)
  const undo = (): void => {
    stopRedirecting()
    for (const [name, value] of before) setVariable(name, value)
  }
  current = { route, undo }
}
