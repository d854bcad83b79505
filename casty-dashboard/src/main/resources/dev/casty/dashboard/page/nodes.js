/** Views of a cluster show all its nodes together, unless the address names one of them. */
import { h } from "./preact.js";

/** The nodes that live; none if this system is part of no cluster. */
let members = [];

export const isCluster = () => members.length > 0;

/** Takes in who there is. */
export function meet(cluster) {
  members = cluster ? cluster.members.filter((each) => each.alive).map((each) => each.address) : [];
  return cluster;
}

const isOfAll = (route) => isCluster() && !route.node;

const url = (path, route) => `${path}?${new URLSearchParams(Object.entries(route).filter(([, value]) => value !== ""))}`;

/** What such a view fetches: its data, or first who there is, and then the data of each. Its link to JSON leads to the data of one node. */
export const fromNodes = (path, forOne = (route) => route, forEach = forOne) => ({
  urls: (route) => [isOfAll(route) ? "/api/cluster" : url(path, forOne(route))],
  json: (route) => url(path, forOne(route)),
  more: ([first], route) => {
    if (!isOfAll(route)) {
      return [];
    }
    meet(first);
    return members.map((node) => url(path, { ...forEach(route), node }));
  },
});

/** What came: the data of each node that has answered, with its address; that is empty for a node that was named. */
export function answers([first, ...others], route) {
  return isOfAll(route) ? others.map((data, i) => ({ node: members[i], data })).filter((each) => each.data !== null) : [{ node: "", data: first }];
}

/** Which nodes live and have said nothing. */
export const silent = ([, ...others], route) => (isOfAll(route) ? members.filter((_, i) => others[i] === null) : []);

/** Where something is, if several nodes are shown. */
export const place = (node) => (node ? h("span", { class: "place mono" }, node) : null);

/** The same of each other node: for what is not where it was looked for. */
export const elsewhere = (urls, route) => (isOfAll(route) ? members.flatMap((node) => urls.map((each) => `${each}&node=${encodeURIComponent(node)}`)) : []);

/** The address of the node whose answer this is, of those that {@link elsewhere} asks. */
export const nodeAt = (number) => members[number];
