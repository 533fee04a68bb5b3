import * as E from 'fp-ts/lib/Either.js'
import { type Signal, signal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { groupedCountText, toBase64, utf8Bytes } from '@hsmlab/base'
import type { KeyTask, KeyTaskResult, SigningKey } from '@hsmlab/operator-api'
import { keyTaskCommand } from '../commands.ts'
import { Command } from '../components/command.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { status } from '../live.ts'
import type { Call } from '../operator/http-calls.ts'
import { regionClock } from '../region-time.ts'
import { attemptsAt, choice, chosenKey, password, runTask, signingCluster, signingClusters } from '../signing.ts'
import { isLive } from '../time.ts'

const isOpen = signal(false)
const label = signal('my-first-key')
const search = signal('')
const message = signal('Hello')

const LOGIN = 'key-login'
const ATTEMPTS_MAX = 4

type FieldProps = Readonly<{ name: string; text: Signal<string>; type?: 'password'; isOptional?: true }>

const Labelled = ({ name, children }: Readonly<{ name: string; children: ComponentChildren }>): JSX.Element => (
  <label>
    <small class="f">{name}</small>
    {children}
  </label>
)

const Field = ({ name, text, type, isOptional }: FieldProps): JSX.Element => (
  <Labelled name={name}>
    <input
      {...(type && { type })}
      required={!isOptional}
      maxLength={1000}
      autocomplete="off"
      value={text.value}
      onInput={(event) => (text.value = event.currentTarget.value)}
    />
  </Labelled>
)

type SelectProps<A> = Readonly<{
  name: string
  items: ReadonlyArray<A>
  chosen: A
  choose: (item: A) => void
  textOf?: (item: A) => string
}>

const Select = <A,>({ name, items, chosen, choose, textOf = String }: SelectProps<A>): JSX.Element => (
  <Labelled name={name}>
    <select
      value={items.indexOf(chosen)}
      onChange={(event) => choose(items[event.currentTarget.selectedIndex] ?? chosen)}
    >
      {items.map((item, index) => (
        <option key={textOf(item)} value={index}>
          {textOf(item)}
        </option>
      ))}
    </select>
  </Labelled>
)

const resultText = (result: KeyTaskResult): ComponentChildren => {
  switch (result.outcome) {
    case 'generated':
      return 'The key pair is in the HSMs.'
    case 'labelInUse':
      return `No key was created, because the label “${result.label}” is in use.`
    case 'listed':
      return `${groupedCountText(result.total, 'key')} can sign.${result.total > result.keys.length ? ` The list has the first ${result.keys.length}. Enter a label or a reference to find another.` : ''}`
    case 'signed':
      return ['Signature: ', <code key="">{result.signature}</code>]
  }
}

/** The result of the latest attempt at a task, if it has succeeded. */
const resultOf = (task: KeyTask): KeyTaskResult | undefined => {
  const result = attemptsAt(task).at(-1)?.result
  return result !== undefined && E.isRight(result) ? result.right : undefined
}

type StepProps = Readonly<{ call: Call; task: KeyTask; verb: string; children: ComponentChildren }>

/** A form that runs one task, with its attempts and the equivalent command. */
const Step = ({ call, task, verb, children }: StepProps): JSX.Element => {
  const attempts = attemptsAt(task)
  const last = attempts.at(-1)
  const isRunning = last !== undefined && last.result === undefined
  const run = (event: Event, allowsDuplicate?: true): void => {
    event.preventDefault()
    // An empty password would count as a failed login.
    if (document.forms.namedItem(LOGIN)?.reportValidity() === true) void runTask(call, task, allowsDuplicate)
  }
  const lines = attempts.map(({ atMicros, result }, index) => {
    if (result === undefined) return undefined
    const heading = `Attempt ${index + 1} at ${regionClock(atMicros)}`
    if (E.isRight(result))
      return (
        <p key={index} role="status">
          {index > 0 && `${heading} succeeded. `}
          {resultText(result.right)}
        </p>
      )
    const isLast = index === attempts.length - 1
    return (
      <p
        key={index}
        class={isLast ? 'bad lines' : 'f lines'}
        {...(isLast && { role: 'alert' })}
      >{`${heading} failed: ${result.left}`}</p>
    )
  })
  return (
    <form aria-label={verb} onSubmit={run}>
      <div class="row wraps">
        {children}
        <button type="submit" disabled={isRunning}>
          {isRunning ? 'Working …' : last?.result && E.isLeft(last.result) ? `${verb} again` : verb}
        </button>
        {resultOf(task)?.outcome === 'labelInUse' && (
          <button type="button" onClick={(event) => run(event, true)}>
            Create another with this label
          </button>
        )}
      </div>
      {lines.slice(-ATTEMPTS_MAX)}
      <Command text={keyTaskCommand(task, choice.value.username)} />
    </form>
  )
}

const keyText = ({ label: name, type, owner, reference }: SigningKey): string =>
  `${name} (${type}, ${owner === choice.value.username ? '' : `shared by ${owner}, `}${reference})`

const Sign = ({
  call,
  chosen,
  listed,
}: Readonly<{ call: Call; chosen: SigningKey; listed: ReadonlyArray<SigningKey> }>): JSX.Element => {
  const clusterId = signingCluster.value
  const { reference, methods } = chosen
  const method = methods.find((each) => each === choice.value.method) ?? methods[0] ?? 'ecdsa-sha256'
  const found = listed.find((each) => each.reference === reference)
  const data = toBase64(utf8Bytes(message.value))
  return (
    <>
      <Step call={call} task={{ task: 'sign', clusterId, key: reference, method, data }} verb="Sign">
        <Select
          name="Key to sign with"
          items={found ? listed : [chosen, ...listed]}
          chosen={found ?? chosen}
          textOf={keyText}
          choose={(key) => (choice.value = { ...choice.value, key })}
        />
        {methods.length > 1 && (
          <Select
            name="Method"
            items={methods}
            chosen={method}
            choose={(to) => (choice.value = { ...choice.value, method: to })}
          />
        )}
        <Field name="Message" text={message} />
      </Step>
      <KeyLink name={clusterId === undefined ? reference : `${clusterId}/${reference}`}>
        See who created and used {chosen.label || reference}
      </KeyLink>
    </>
  )
}

/** Lets a crypto user create a P-256 key pair, and sign a message with any key that the user owns or that is shared with the user. */
export const FirstKey = ({ call }: Readonly<{ call: Call }>): JSX.Element | undefined => {
  const [clusters, clusterId, { username }] = [signingClusters.value, signingCluster.value, choice.value]
  if (status.value === undefined || clusters?.length === 0 || !isLive.value) return undefined
  const list: KeyTask = { task: 'list', clusterId, name: search.value || undefined }
  const listed = resultOf(list)
  return (
    <details
      class="card first-key"
      open={isOpen.value}
      onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}
    >
      <summary>Create a key and sign with it</summary>
      <p class="f">
        Keys belong to crypto users. The ready-made cluster starts with user1, whose password is password1.
      </p>
      <form id={LOGIN} onSubmit={(event) => event.preventDefault()}>
        <div class="row wraps">
          {clusters !== undefined && clusters.length > 1 && (
            <Select
              name="Cluster of the key"
              items={clusters}
              chosen={clusterId}
              choose={(to) => (choice.value = { username, clusterId: to })}
            />
          )}
          <Labelled name="Crypto user">
            <input
              required
              maxLength={126}
              autocomplete="off"
              value={username}
              onInput={(event) => (choice.value = { username: event.currentTarget.value, clusterId })}
            />
          </Labelled>
          <Field name="Password" type="password" text={password} />
        </div>
      </form>
      <div class="sources">
        <Step call={call} task={{ task: 'generate', clusterId, label: label.value }} verb="Create key">
          <Field name="Label of the new key" text={label} />
        </Step>
        <Step call={call} task={list} verb="List my keys">
          <Field name="Only this label or reference" text={search} isOptional />
        </Step>
      </div>
      {chosenKey.value && (
        <Sign call={call} chosen={chosenKey.value} listed={listed?.outcome === 'listed' ? listed.keys : []} />
      )}
    </details>
  )
}
