import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'

const SETTINGS = ['use_fips_endpoint', 'use_dualstack_endpoint']

const variableOf = (setting: string): string => `AWS_${setting.toUpperCase()}`

export const endpointVariantVariables = (): ReadonlyArray<string> => SETTINGS.map(variableOf)

/** A section of a shared file. `heading` is the text between its brackets. */
type Section = Readonly<{ file: string; heading: string; text: string }>

/** The sections of AWS's two shared files. The SDKs also take an unreadable file as empty. */
const sharedSections = (inherited: Environment): ReadonlyArray<Section> => {
  const home = inherited['HOME'] || inherited['USERPROFILE'] || '~'
  return [
    inherited['AWS_CONFIG_FILE'] || '~/.aws/config',
    inherited['AWS_SHARED_CREDENTIALS_FILE'] || '~/.aws/credentials',
  ].flatMap((path) => {
    const file = /^~[\\/]/.test(path) ? join(home, path.slice(2)) : path
    const content = E.tryCatch(() => readFileSync(file, 'utf8'), String)
    const texts = E.isLeft(content) ? [] : content.right.split(/^[^\S\r\n]*\[/m).slice(1)
    return texts.map((text) => ({ file, heading: text.replace(/[\]\r\n].*/s, '').trim(), text }))
  })
}

const profileOf = ({ heading }: Section): string => heading.replace(/^profile\s+/, '').replaceAll(/["']/g, '')

/** The profiles that a client may use without naming one. A cleared environment selects `default`. */
export const selectedProfiles = (environment: Environment): ReadonlyArray<string> => [
  'default',
  ...['AWS_PROFILE', 'AWS_DEFAULT_PROFILE'].flatMap((name) => environment[name] || []),
]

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
    return inherited[variable] || sections.some(({ text }) => switchedOn.test(text)) ? [variable] : []
  })
}

/** The Region in the user's selected profile. */
export const regionOfProfile = (inherited: Environment): string | undefined =>
  sharedSections(inherited)
    .filter(
      (section) => profileOf(section) === (inherited['AWS_PROFILE'] || inherited['AWS_DEFAULT_PROFILE'] || 'default'),
    )
    .map(({ text }) => /^[ \t]*region\s*[=:]\s*["']?([\w-]+)/im.exec(text)?.[1])
    .find(Boolean)

/** `source` names the section and its file. `profiles` are the profiles that use the endpoint. */
type ProfileEndpoint = Readonly<{ url: string; source: string; profiles: ReadonlyArray<string> }>

const profilesUsing = (section: Section, all: ReadonlyArray<Section>): ReadonlyArray<string> => {
  const [, name] = /^services\s+(.*)/.exec(profileOf(section)) ?? []
  const isUser = ({ text }: Section): boolean =>
    /^[ \t]*services[ \t]*[=:](.*)/im
      .exec(text)?.[1]
      ?.replaceAll(/["']|\s[#;].*/g, '')
      .trim() === name
  return [...new Set((name === undefined ? [section] : all.filter(isUser)).map(profileOf))]
}

/** The endpoints of all profiles and services in AWS's shared files, and in the default files that a cleared environment selects. */
export const endpointsOfProfiles = (inherited: Environment): ReadonlyArray<ProfileEndpoint> => {
  const defaults = { ...inherited, AWS_CONFIG_FILE: '', AWS_SHARED_CREDENTIALS_FILE: '' }
  const sections = [inherited, defaults].flatMap(sharedSections)
  return sections.flatMap((section) =>
    [...section.text.matchAll(/^[ \t]*endpoint_url[ \t]*[=:][ \t]*["']?([^\s"']+)/gim)].map(([, url = '']) => ({
      url,
      source: `[${section.heading}] in ${section.file}`,
      profiles: profilesUsing(section, sections),
    })),
  )
}
