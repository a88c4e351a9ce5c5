// Finds the members of a type in the sources, without a compiler. It follows `extends`, intersections, `Pick`, `Omit` and wrappers.
import { isSource, packageOf } from './rule.mjs';
import { parse } from './source.mjs';

const literalsIn = (type) => (type.type === 'TSUnionType' ? type.types.flatMap(literalsIn) : [type.literal?.value]);

/** Returns `membersOf(folder, name)`, `optionsOf(member)` and `functionsOf(folder, name)`. Of equal names, that of the same package counts. */
export function declarationsIn(files) {
  const sources = [...files].filter(([path]) => isSource(path));

  function find(folder, name) {
    const pattern = new RegExp(`^(export )?(interface|type|function|async function) ${name}\\b`, 'm');
    const all = sources.filter(([, text]) => pattern.test(text));
    const [path, text] = all.find(([each]) => packageOf(each) === folder) ?? all[0] ?? [];
    const nodes = path === undefined ? [] : parse(path, text).body.map((node) => node.declaration ?? node);
    return nodes.filter((node) => node.id?.name === name).map((node) => ({ node, folder: packageOf(path) }));
  }

  function ofReference(folder, name, [first, keys] = []) {
    if (name === 'Pick' || name === 'Omit')
      return ofType(folder, first).filter((member) => literalsIn(keys).includes(member.name) === (name === 'Pick'));
    if (['Partial', 'Omissible', 'LenientOptions'].includes(name)) return ofType(folder, first);
    return find(folder, name).flatMap((found) => ofType(found.folder, found.node));
  }

  function ofType(folder, type) {
    const inner = (types) => types.flatMap((each) => ofType(folder, each));
    const own = (nodes) =>
      nodes.filter((node) => !node.computed && node.key).map((node) => ({ name: node.key.name, node, folder }));
    switch (type?.type) {
      case 'TSInterfaceDeclaration':
        return [...own(type.body.body), ...inner(type.extends)];
      case 'TSTypeAliasDeclaration':
        return inner([type.typeAnnotation]);
      case 'TSTypeLiteral':
        return own(type.members);
      case 'TSIntersectionType':
        return inner(type.types);
      case 'TSInterfaceHeritage':
      case 'TSTypeReference':
        return ofReference(folder, (type.typeName ?? type.expression).name, type.typeArguments?.params);
      default:
        return [];
    }
  }

  /** The options are in a parameter with one of these names, or in the last type argument of a rest parameter. */
  function optionsOf({ node, folder }) {
    return (node.params ?? []).flatMap((parameter) => {
      const { name, typeAnnotation } = parameter.left ?? parameter;
      const type = typeAnnotation?.typeAnnotation;
      if (parameter.type === 'RestElement') return ofType(folder, type?.typeArguments?.params.at(-1));
      return ['options', 'limits', 'parts'].includes(name) ? ofType(folder, type) : [];
    });
  }

  return { membersOf: (folder, name) => ofReference(folder, name), optionsOf, functionsOf: find };
}
