module example/oracle

go 1.22
