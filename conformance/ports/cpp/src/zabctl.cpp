// zabctl: runs the zab scenario that the flags describe, and prints the result.

#include "cluster/program.hpp"
#include "zab/node.hpp"

int main(int argc, char* argv[]) { return cluster::run_program<zab::Node>("zabctl", argc, argv); }
