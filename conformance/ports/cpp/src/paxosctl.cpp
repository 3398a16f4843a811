// paxosctl: runs the paxos scenario that the flags describe, and prints the result.

#include "cluster/program.hpp"
#include "paxos/node.hpp"

int main(int argc, char* argv[]) { return cluster::run_program<paxos::Node>("paxosctl", argc, argv); }
