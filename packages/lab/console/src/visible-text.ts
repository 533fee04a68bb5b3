import { Fragment, options, type VNode } from 'preact'
import { visible, visibleLines } from '@hsmlab/base'

const TEXT_PROPERTIES = ['title', 'aria-label', 'label', 'placeholder']

type Properties = Record<string, unknown>

const keepsLines = (tag: unknown, { class: classes }: Properties): boolean =>
  tag === 'pre' || tag === 'code' || (typeof classes === 'string' && classes.split(' ').includes('lines'))

const escapedChildren = (children: unknown): unknown => {
  if (typeof children === 'string') return visible(children)
  return Array.isArray(children) ? children.map(escapedChildren) : children
}

/** A text node does not know its element, so elements escape the line feeds of their own children. */
const escapeNode = (node: Readonly<{ type: unknown }> & { props: unknown }): void => {
  if (typeof node.props === 'string') node.props = visibleLines(node.props)
  if (typeof node.type !== 'string' && node.type !== Fragment) return
  const properties = node.props as Properties
  if ('children' in properties && !keepsLines(node.type, properties))
    properties['children'] = escapedChildren(properties['children'])
  for (const name of TEXT_PROPERTIES) {
    const value = properties[name]
    if (typeof value === 'string') properties[name] = visible(value)
  }
}

/** Makes Preact show control and direction characters as escapes, in every view. Links, inputs and copied commands keep exact values. */
export const escapeRenderedText = (): void => {
  const next = options.vnode?.bind(options)
  options.vnode = (node: VNode) => {
    escapeNode(node)
    next?.(node)
  }
}
