import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'

const SETTINGS = ['use_fips_endpoint', 'use_dualstack_endpoint']

const variableOf = (setting: string): string => `AWS_${setting.toUpperCase()}`

export const endpointVariantVariables = (): ReadonlyArray<string> => SETTINGS.map(variableOf)

/** The sections of AWS's two shared files. The SDKs also take an unreadable file as empty. */
const sharedSections = (inherited: Environment): ReadonlyArray<string> => {
  const home = inherited['HOME'] || inherited['USERPROFILE'] || '~'
  return [
    inherited['AWS_CONFIG_FILE'] || '~/.aws/config',
    inherited['AWS_SHARED_CREDENTIALS_FILE'] || '~/.aws/credentials',
  ].flatMap((path) => {
    const text = E.tryCatch(() => readFileSync(/^~[\\/]/.test(path) ? join(home, path.slice(2)) : path, 'utf8'), String)
    return E.isLeft(text) ? [] : text.right.split(/^[^\S\r\n]*\[/m)
  })
}

const profileOf = (section: string): string =>
  section
    .slice(0, section.indexOf(']'))
    .trim()
    .replace(/^profile\s+/, '')
    .replaceAll(/["']/g, '')

/**
 * The variables for FIPS and dual-stack endpoints that must be `false`, because the shell or one of `profiles` has that setting.
 * The others must stay unset: Terraform's S3 backend takes any value as true, even `false`.
 */
export const endpointVariantsInUse = (
  inherited: Environment,
  profiles: ReadonlyArray<string>,
): ReadonlyArray<string> => {
  const sections = sharedSections(inherited).filter((section) => profiles.includes(profileOf(section)))
  return SETTINGS.flatMap((setting) => {
    const variable = variableOf(setting)
    const switchedOn = new RegExp(`^[ \\t]*${setting}\\s*[=:]\\s*["']?true`, 'im')
    return inherited[variable] || sections.some((section) => switchedOn.test(section)) ? [variable] : []
  })
}

/** The Region in the user's selected profile. */
export const regionOfProfile = (inherited: Environment): string | undefined =>
  sharedSections(inherited)
    .filter(
      (section) => profileOf(section) === (inherited['AWS_PROFILE'] || inherited['AWS_DEFAULT_PROFILE'] || 'default'),
    )
    .map((section) => /^[ \t]*region\s*[=:]\s*["']?([\w-]+)/im.exec(section)?.[1])
    .find(Boolean)

/** The endpoints of all profiles and services in AWS's shared files, and in the default files that a cleared environment selects. */
export const endpointsOfProfiles = (inherited: Environment): ReadonlyArray<string> =>
  [inherited, { ...inherited, AWS_CONFIG_FILE: '', AWS_SHARED_CREDENTIALS_FILE: '' }]
    .flatMap(sharedSections)
    .flatMap((section) =>
      [...section.matchAll(/^[ \t]*endpoint_url[ \t]*[=:][ \t]*["']?([^\s"']+)/gim)].map(([, url = '']) => url),
    )
