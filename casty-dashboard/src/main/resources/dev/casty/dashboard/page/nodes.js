/** Fetches a view's data from all nodes of a cluster, unless the route selects a single node. */
import { h } from "./preact.js";
import { url } from "./requests.js";

/** The addresses of the live nodes; empty outside a cluster. */
let members = [];

export const isCluster = () => members.length > 0;

/** Updates the live nodes from a cluster report, and returns the report. */
export function updateMembers(cluster) {
  members = cluster ? cluster.members.filter((each) => each.alive).map((each) => each.address) : [];
  return cluster;
}

const showsAllNodes = (route) => isCluster() && !route.node;

/** Returns the node that is needed to identify an actor: several nodes may each have a local actor with one path. */
export const localNode = (path, node) => (isCluster() && path.startsWith("/") ? node : "");

/**
 * Defines a view's requests: either one for a single node, or the member list followed by one for each member. The
 * view's JSON link always leads to the data of one node.
 */
export const fromNodes = (path, forOne = (route) => route, forEach = forOne) => ({
  urls: (route) => [showsAllNodes(route) ? "/api/cluster" : url(path, forOne(route))],
  json: (route) => url(path, forOne(route)),
  more: ([first], route) => {
    if (!showsAllNodes(route)) {
      return [];
    }
    updateMembers(first);
    return members.map((node) => url(path, { ...forEach(route), node }));
  },
});

/** Pairs each response with its node's address, which is empty if only one node was queried. */
export function answers([first, ...others], route) {
  return showsAllNodes(route) ? others.map((data, i) => ({ node: members[i], data })).filter((each) => each.data !== null) : [{ node: "", data: first }];
}

/** Returns the live nodes that didn't respond. */
export const unresponsiveNodes = ([, ...others], route) => (showsAllNodes(route) ? members.filter((_, i) => others[i] === null) : []);

/** Labels an item with its node, if several nodes are shown. */
export const place = (node) => (node ? h("span", { class: "place mono" }, node) : null);

/** Returns the same requests for every node, to find an actor that the first node doesn't have. */
export const urlsForAllNodes = (urls, route) => (showsAllNodes(route) ? members.flatMap((node) => urls.map((each) => `${each}&node=${encodeURIComponent(node)}`)) : []);

/** Returns the node at an index of the order that {@link urlsForAllNodes} uses. */
export const nodeAt = (number) => members[number];
